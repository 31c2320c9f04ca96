package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.cib.status.ForeignGuest;
import io.systole.control.cluster.edit.Drain;
import org.junit.jupiter.api.Test;

/// Guests that run on a host beside the cluster's VMs.
class ForeignGuestsTest extends TextbookCommands {
    private void report(String guests) {
        cluster.report(KVM1, ForeignGuest.ATTRIBUTE, guests);
        pass(5);
    }

    @Test
    void statusAndDoctorNameThem() {
        report("- dns2|? win");
        expect("status", 0, "Outside the cluster, and not protected, on kvm1: dns2 and win.");
        type("doctor");
        assertReported("dns2 and win run on kvm1 outside the cluster");
    }

    @Test
    void theirHostIsNeverEmpty() {
        report("- dns2");
        expect("drain kvm1 --yes --force", 12, "dns2", "systole add dns2");
        expect("maintenance run kvm1 --work true --yes", 12, "dns2");
        assertFalse(Drain.isOn(cluster.document(), KVM1));
        expect("drain kvm1 --partly --yes", 12, "dns2");
        expect("status", 0, "can't be emptied: dns2 stays");
        report("");
        expect("status", 0, "empty");
    }
}
