#!/bin/bash
# Installs Systole and configures the cluster in the files of a Xen machine, before it boots: install-xen-host.sh NAME
#
# It runs in a chroot, where that takes seconds instead of many minutes. /root has the package.
set -euo pipefail
name=$1

printf '127.0.0.1 localhost\n10.77.0.101 xen1\n10.77.0.102 xen2\n' >/etc/hosts
cat >/etc/corosync/corosync.conf <<'END'
totem {
    version: 2
    cluster_name: xen
    token: 60000
    interface {
        linknumber: 0
        knet_ping_interval: 1000
        knet_ping_timeout: 30000
    }
}
system {
    sched_rr: no
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
nodelist {
    node {
        nodeid: 1
        name: xen1
        ring0_addr: xen1
    }
    node {
        nodeid: 2
        name: xen2
        ring0_addr: xen2
    }
}
END

# Nothing is logged twice, and the scheduler does not warm up, which would take minutes.
cat >>/etc/default/pacemaker <<'END'
PCMK_logfacility=none
SYSTOLE_SCHEDULER_JAVA_OPTS="-XX:-AOTReplayTraining -Dsystole.warm-ups=0"
END

# In place of fence_ipmilan, whose Python is slow to start. xenN has the management controller 10.77.0.20N.
install /dev/stdin /usr/sbin/fence_ipmitool <<'END'
#!/bin/sh
while IFS='=' read -r key value; do
    case $key in action) action=$value ;; port) host=$value ;; esac
done
case $action in
    metadata) echo '<resource-agent name="fence_ipmitool"><parameters><parameter name="port"/></parameters><actions><action name="off"/><action name="reboot"/><action name="monitor"/></actions></resource-agent>' ;;
    off | reboot) exec ipmitool -I lanplus -C 3 -H "10.77.0.20${host#xen}" -U admin -P secret chassis power off ;;
esac
END

# Without the load threshold, Pacemaker would run one operation at a time on a machine as busy as this one.
install -o hacluster -g haclient -m 600 /dev/stdin /var/lib/pacemaker/cib/cib.xml <<'END'
<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="load-threshold" name="load-threshold" value="10000%"/>
        <nvpair id="dc-deadtime" name="dc-deadtime" value="10s"/>
        <nvpair id="policy" name="scheduling-policy" value="continuity"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <primitive id="fencing" class="stonith" type="fence_ipmitool">
        <instance_attributes id="fencing-hosts"><nvpair id="fencing-list" name="pcmk_host_list" value="xen1,xen2"/></instance_attributes>
      </primitive>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="resources"><nvpair id="stickiness" name="resource-stickiness" value="100"/></meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="operations"><nvpair id="timeout" name="timeout" value="600s"/></meta_attributes>
    </op_defaults>
  </configuration>
  <status/>
</cib>
END

dpkg --install /root/systole.deb
rm /root/systole.deb
systole scheduler use systole
# The test starts it after Pacemaker.
rm -f /etc/systemd/system/*.wants/systoled.service

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj "/CN=$name" -days 3650 \
    -out /etc/systole/certificate.pem -keyout /etc/systole/key.pem
chown hacluster /etc/systole/key.pem
printf 'certificate = "/etc/systole/certificate.pem"\nkey = "/etc/systole/key.pem"\n' >>/etc/systole/systoled.toml
