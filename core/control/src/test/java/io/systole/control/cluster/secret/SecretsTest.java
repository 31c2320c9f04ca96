package io.systole.control.cluster.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.secret.Secrets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
    private static final Element DOCUMENT =
            Element.of("cib")
                    .adding(
                            Element.of("configuration")
                                    .adding(
                                            Element.of(
                                                    "nvpair", "id", "a", "name", "passwd", "value",
                                                    "hunter2")))
                    .adding(
                            Element.of("status")
                                    .adding(
                                            Element.of(
                                                    "lrm_rsc_op",
                                                    "op-secure-params",
                                                    " pin  user ")));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "password|x|******",
                "snmp_priv_passwd|x|******",
                "SMTP_PASS|x|******",
                "secret_key|x|******",
                "pin|1234|******",
                "options|user=me,password=x;y,ro|user=me,password=******,ro",
                "url|https://me:x@host/a|https://me:******@host/a",
                "password_script|/bin/tell|/bin/tell",
                "user|admin|admin",
                "bypass|on|on",
                "hypervisor|qemu+ssh://root@host/system|qemu+ssh://root@host/system"
            })
    void aSecretIsKnownByItsNameByItsAgentOrWithinAValue(String name, String value, String shown) {
        assertEquals(shown, Secrets.of(DOCUMENT).masked(name, value));
    }

    @Test
    void aSecretThatAnAgentQuotesIsMasked() {
        assertEquals(
                "ipmitool -P ****** failed",
                Secrets.of(DOCUMENT).maskedIn("ipmitool -P hunter2 failed"));
    }

    private static Element mount(String options) {
        return Element.of("cib")
                .adding(
                        Element.of("configuration")
                                .adding(
                                        Element.of(
                                                "nvpair", "id", "a", "name", "options", "value",
                                                options)));
    }

    @Test
    void aMaskWithinAValueComesBackOnlyIfTheRestIsUnchanged() {
        Element present = mount("password=x,ro");
        var same =
                (CibMasking.Unmasked.Whole)
                        CibMasking.unmasked(
                                mount("password=******,ro"), present, _ -> Optional.empty());
        assertTrue(TreeEdit.same(present, same.document()));
        assertEquals(
                new CibMasking.Unmasked.Unknown(List.of("a")),
                CibMasking.unmasked(mount("password=******,rw"), present, _ -> Optional.empty()));
    }
}
