<!-- An office on three hosts: some twenty virtual machines, what they need of each other, the shared storage they
     all lie on, and two addresses that are not machines. "systole dev" with the option "example office" empties and
     refills one host after the other. The status at the end is that of a cluster at rest, all machines at home. -->
<cib validate-with="pacemaker-3.10" crm_feature_set="3.20.5" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="option-cluster-name" name="cluster-name" value="office"/>
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
        <!-- Memory in MB: no host gets more machines than fit in. -->
        <nvpair id="option-placement-strategy" name="placement-strategy" value="utilization"/>
        <!-- No host sends or receives more than two machines at once: the network has other work to do. -->
        <nvpair id="option-migration-limit" name="migration-limit" value="2"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="kvm1">
        <utilization id="kvm1-size">
          <nvpair id="kvm1-memory" name="memory" value="131072"/>
        </utilization>
      </node>
      <node id="2" uname="kvm2">
        <utilization id="kvm2-size">
          <nvpair id="kvm2-memory" name="memory" value="131072"/>
        </utilization>
      </node>
      <node id="3" uname="kvm3">
        <utilization id="kvm3-size">
          <nvpair id="kvm3-memory" name="memory" value="131072"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <!-- What all machines have in common. -->
      <template id="machine" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="machine-meta">
          <nvpair id="machine-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <instance_attributes id="machine-params">
          <nvpair id="machine-hypervisor" name="hypervisor" value="qemu:///system"/>
          <nvpair id="machine-transport" name="migration_transport" value="ssh"/>
        </instance_attributes>
        <operations>
          <op id="machine-start" name="start" interval="0" timeout="90s"/>
          <op id="machine-stop" name="stop" interval="0" timeout="90s"/>
          <op id="machine-monitor" name="monitor" interval="20s" timeout="30s"/>
          <op id="machine-migrate-to" name="migrate_to" interval="0" timeout="20m"/>
          <op id="machine-migrate-from" name="migrate_from" interval="0" timeout="2m"/>
        </operations>
      </template>

      <!-- Each host is fenced through its management board, never by itself. -->
      <primitive id="fence-kvm1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-kvm1-params">
          <nvpair id="fence-kvm1-host" name="pcmk_host_list" value="kvm1"/>
          <nvpair id="fence-kvm1-ip" name="ip" value="10.0.99.11"/>
          <nvpair id="fence-kvm1-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-kvm1-username" name="username" value="admin"/>
          <nvpair id="fence-kvm1-password" name="password_script" value="/etc/systole/bmc-password"/>
        </instance_attributes>
        <operations>
          <op id="fence-kvm1-monitor" name="monitor" interval="5m" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-kvm2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-kvm2-params">
          <nvpair id="fence-kvm2-host" name="pcmk_host_list" value="kvm2"/>
          <nvpair id="fence-kvm2-ip" name="ip" value="10.0.99.12"/>
          <nvpair id="fence-kvm2-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-kvm2-username" name="username" value="admin"/>
          <nvpair id="fence-kvm2-password" name="password_script" value="/etc/systole/bmc-password"/>
        </instance_attributes>
        <operations>
          <op id="fence-kvm2-monitor" name="monitor" interval="5m" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-kvm3" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-kvm3-params">
          <nvpair id="fence-kvm3-host" name="pcmk_host_list" value="kvm3"/>
          <nvpair id="fence-kvm3-ip" name="ip" value="10.0.99.13"/>
          <nvpair id="fence-kvm3-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-kvm3-username" name="username" value="admin"/>
          <nvpair id="fence-kvm3-password" name="password_script" value="/etc/systole/bmc-password"/>
        </instance_attributes>
        <operations>
          <op id="fence-kvm3-monitor" name="monitor" interval="5m" timeout="60s"/>
        </operations>
      </primitive>

      <!-- The storage: a lock manager on every host, and on top of it the file system with the machines' disks. -->
      <clone id="locking-clone">
        <meta_attributes id="locking-clone-meta">
          <nvpair id="locking-clone-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="locking" class="ocf" provider="pacemaker" type="controld">
          <operations>
            <op id="locking-start" name="start" interval="0" timeout="90s"/>
            <op id="locking-stop" name="stop" interval="0" timeout="100s"/>
            <op id="locking-monitor" name="monitor" interval="30s" timeout="30s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="images-clone">
        <meta_attributes id="images-clone-meta">
          <nvpair id="images-clone-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="images" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="images-params">
            <nvpair id="images-device" name="device" value="/dev/disk/by-label/images"/>
            <nvpair id="images-directory" name="directory" value="/srv/images"/>
            <nvpair id="images-fstype" name="fstype" value="gfs2"/>
          </instance_attributes>
          <operations>
            <op id="images-start" name="start" interval="0" timeout="60s"/>
            <op id="images-stop" name="stop" interval="0" timeout="60s"/>
            <op id="images-monitor" name="monitor" interval="30s" timeout="40s"/>
          </operations>
        </primitive>
      </clone>

      <!-- Two addresses of the hosts' own network. They move by stop and start, which takes a second; no machine
           depends on them. -->
      <primitive id="admin-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="admin-ip-params">
          <nvpair id="admin-ip-address" name="ip" value="10.0.0.5"/>
          <nvpair id="admin-ip-netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="admin-ip-monitor" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="backup-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="backup-ip-params">
          <nvpair id="backup-ip-address" name="ip" value="10.0.8.5"/>
          <nvpair id="backup-ip-netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="backup-ip-monitor" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>

      <!-- Who is who: nearly everything asks it. -->
      <primitive id="ldap" template="machine">
        <instance_attributes id="ldap-params">
          <nvpair id="ldap-config" name="config" value="/srv/images/ldap.xml"/>
        </instance_attributes>
        <utilization id="ldap-size">
          <nvpair id="ldap-memory" name="memory" value="4096"/>
        </utilization>
      </primitive>
      <!-- Two name servers, never on one host if it can be helped. -->
      <primitive id="dns1" template="machine">
        <instance_attributes id="dns1-params">
          <nvpair id="dns1-config" name="config" value="/srv/images/dns1.xml"/>
        </instance_attributes>
        <utilization id="dns1-size">
          <nvpair id="dns1-memory" name="memory" value="2048"/>
        </utilization>
      </primitive>
      <primitive id="dns2" template="machine">
        <instance_attributes id="dns2-params">
          <nvpair id="dns2-config" name="config" value="/srv/images/dns2.xml"/>
        </instance_attributes>
        <utilization id="dns2-size">
          <nvpair id="dns2-memory" name="memory" value="2048"/>
        </utilization>
      </primitive>
      <!-- Gives addresses, and tells the name server. -->
      <primitive id="dhcp" template="machine">
        <instance_attributes id="dhcp-params">
          <nvpair id="dhcp-config" name="config" value="/srv/images/dhcp.xml"/>
        </instance_attributes>
        <utilization id="dhcp-size">
          <nvpair id="dhcp-memory" name="memory" value="2048"/>
        </utilization>
      </primitive>
      <!-- The database of the code repository, the tracker and the wiki. -->
      <!-- What depends on the database starts when that answers: see "systole check". -->
      <primitive id="db" template="machine">
        <meta_attributes id="db-meta">
          <nvpair id="db-check" name="service-check" value="tcp://db.office.example:3306"/>
          <nvpair id="db-check-timeout" name="service-check-timeout" value="60s"/>
        </meta_attributes>
        <instance_attributes id="db-params">
          <nvpair id="db-config" name="config" value="/srv/images/db.xml"/>
          <nvpair id="db-scripts" name="monitor_scripts" value="/usr/lib/systole/check-guest"/>
        </instance_attributes>
        <utilization id="db-size">
          <nvpair id="db-memory" name="memory" value="32768"/>
        </utilization>
      </primitive>
      <primitive id="mail" template="machine">
        <instance_attributes id="mail-params">
          <nvpair id="mail-config" name="config" value="/srv/images/mail.xml"/>
        </instance_attributes>
        <utilization id="mail-size">
          <nvpair id="mail-memory" name="memory" value="16384"/>
        </utilization>
      </primitive>
      <!-- The way to the outside. -->
      <primitive id="proxy" template="machine">
        <instance_attributes id="proxy-params">
          <nvpair id="proxy-config" name="config" value="/srv/images/proxy.xml"/>
        </instance_attributes>
        <utilization id="proxy-size">
          <nvpair id="proxy-memory" name="memory" value="4096"/>
        </utilization>
      </primitive>
      <!-- The code repository. -->
      <primitive id="code" template="machine">
        <instance_attributes id="code-params">
          <nvpair id="code-config" name="config" value="/srv/images/code.xml"/>
        </instance_attributes>
        <utilization id="code-size">
          <nvpair id="code-memory" name="memory" value="12288"/>
        </utilization>
      </primitive>
      <!-- The issue tracker. -->
      <primitive id="tracker" template="machine">
        <instance_attributes id="tracker-params">
          <nvpair id="tracker-config" name="config" value="/srv/images/tracker.xml"/>
        </instance_attributes>
        <utilization id="tracker-size">
          <nvpair id="tracker-memory" name="memory" value="4096"/>
        </utilization>
      </primitive>
      <primitive id="wiki" template="machine">
        <instance_attributes id="wiki-params">
          <nvpair id="wiki-config" name="config" value="/srv/images/wiki.xml"/>
        </instance_attributes>
        <utilization id="wiki-size">
          <nvpair id="wiki-memory" name="memory" value="4096"/>
        </utilization>
      </primitive>
      <primitive id="backup" template="machine">
        <instance_attributes id="backup-params">
          <nvpair id="backup-config" name="config" value="/srv/images/backup.xml"/>
        </instance_attributes>
        <utilization id="backup-size">
          <nvpair id="backup-memory" name="memory" value="8192"/>
        </utilization>
      </primitive>
      <!-- Development servers: they need the code repository. -->
      <primitive id="dev-anna" template="machine">
        <instance_attributes id="dev-anna-params">
          <nvpair id="dev-anna-config" name="config" value="/srv/images/dev-anna.xml"/>
        </instance_attributes>
        <utilization id="dev-anna-size">
          <nvpair id="dev-anna-memory" name="memory" value="16384"/>
        </utilization>
      </primitive>
      <primitive id="dev-boris" template="machine">
        <instance_attributes id="dev-boris-params">
          <nvpair id="dev-boris-config" name="config" value="/srv/images/dev-boris.xml"/>
        </instance_attributes>
        <utilization id="dev-boris-size">
          <nvpair id="dev-boris-memory" name="memory" value="16384"/>
        </utilization>
      </primitive>
      <primitive id="dev-chen" template="machine">
        <instance_attributes id="dev-chen-params">
          <nvpair id="dev-chen-config" name="config" value="/srv/images/dev-chen.xml"/>
        </instance_attributes>
        <utilization id="dev-chen-size">
          <nvpair id="dev-chen-memory" name="memory" value="16384"/>
        </utilization>
      </primitive>
      <!-- User machines: somebody is logged in, and would notice. -->
      <primitive id="desk-1" template="machine">
        <instance_attributes id="desk-1-params">
          <nvpair id="desk-1-config" name="config" value="/srv/images/desk-1.xml"/>
        </instance_attributes>
        <utilization id="desk-1-size">
          <nvpair id="desk-1-memory" name="memory" value="8192"/>
        </utilization>
      </primitive>
      <primitive id="desk-2" template="machine">
        <instance_attributes id="desk-2-params">
          <nvpair id="desk-2-config" name="config" value="/srv/images/desk-2.xml"/>
        </instance_attributes>
        <utilization id="desk-2-size">
          <nvpair id="desk-2-memory" name="memory" value="8192"/>
        </utilization>
      </primitive>
      <primitive id="desk-3" template="machine">
        <instance_attributes id="desk-3-params">
          <nvpair id="desk-3-config" name="config" value="/srv/images/desk-3.xml"/>
        </instance_attributes>
        <utilization id="desk-3-size">
          <nvpair id="desk-3-memory" name="memory" value="8192"/>
        </utilization>
      </primitive>
      <primitive id="desk-4" template="machine">
        <instance_attributes id="desk-4-params">
          <nvpair id="desk-4-config" name="config" value="/srv/images/desk-4.xml"/>
        </instance_attributes>
        <utilization id="desk-4-size">
          <nvpair id="desk-4-memory" name="memory" value="8192"/>
        </utilization>
      </primitive>
      <!-- The test bed: a small world of its own. -->
      <primitive id="test-db" template="machine">
        <instance_attributes id="test-db-params">
          <nvpair id="test-db-config" name="config" value="/srv/images/test-db.xml"/>
        </instance_attributes>
        <utilization id="test-db-size">
          <nvpair id="test-db-memory" name="memory" value="16384"/>
        </utilization>
      </primitive>
      <primitive id="test-web" template="machine">
        <instance_attributes id="test-web-params">
          <nvpair id="test-web-config" name="config" value="/srv/images/test-web.xml"/>
        </instance_attributes>
        <utilization id="test-web-size">
          <nvpair id="test-web-memory" name="memory" value="4096"/>
        </utilization>
      </primitive>
      <primitive id="test-client" template="machine">
        <instance_attributes id="test-client-params">
          <nvpair id="test-client-config" name="config" value="/srv/images/test-client.xml"/>
        </instance_attributes>
        <utilization id="test-client-size">
          <nvpair id="test-client-memory" name="memory" value="4096"/>
        </utilization>
      </primitive>
    </resources>
    <constraints>
      <!-- No disks without locks, no machine without disks. -->
      <rsc_order id="locking-then-images" first="locking-clone" then="images-clone" kind="Mandatory"/>
      <rsc_colocation id="images-with-locking" rsc="images-clone" with-rsc="locking-clone" score="INFINITY"/>
      <rsc_order id="images-then-machines" kind="Mandatory">
        <resource_set id="images-then-machines-storage">
          <resource_ref id="images-clone"/>
        </resource_set>
        <resource_set id="images-then-machines-all" sequential="false">
          <resource_ref id="ldap"/>
          <resource_ref id="dns1"/>
          <resource_ref id="dns2"/>
          <resource_ref id="dhcp"/>
          <resource_ref id="db"/>
          <resource_ref id="mail"/>
          <resource_ref id="proxy"/>
          <resource_ref id="code"/>
          <resource_ref id="tracker"/>
          <resource_ref id="wiki"/>
          <resource_ref id="backup"/>
          <resource_ref id="dev-anna"/>
          <resource_ref id="dev-boris"/>
          <resource_ref id="dev-chen"/>
          <resource_ref id="desk-1"/>
          <resource_ref id="desk-2"/>
          <resource_ref id="desk-3"/>
          <resource_ref id="desk-4"/>
          <resource_ref id="test-db"/>
          <resource_ref id="test-web"/>
          <resource_ref id="test-client"/>
        </resource_set>
      </rsc_order>
      <rsc_colocation id="machines-with-images" score="INFINITY">
        <resource_set id="machines-with-images-all" sequential="false">
          <resource_ref id="ldap"/>
          <resource_ref id="dns1"/>
          <resource_ref id="dns2"/>
          <resource_ref id="dhcp"/>
          <resource_ref id="db"/>
          <resource_ref id="mail"/>
          <resource_ref id="proxy"/>
          <resource_ref id="code"/>
          <resource_ref id="tracker"/>
          <resource_ref id="wiki"/>
          <resource_ref id="backup"/>
          <resource_ref id="dev-anna"/>
          <resource_ref id="dev-boris"/>
          <resource_ref id="dev-chen"/>
          <resource_ref id="desk-1"/>
          <resource_ref id="desk-2"/>
          <resource_ref id="desk-3"/>
          <resource_ref id="desk-4"/>
          <resource_ref id="test-db"/>
          <resource_ref id="test-web"/>
          <resource_ref id="test-client"/>
        </resource_set>
        <resource_set id="machines-with-images-storage">
          <resource_ref id="images-clone"/>
        </resource_set>
      </rsc_colocation>

      <!-- What the machines need of each other. Most need it only to start (symmetrical="false"), so a failed directory or
           name server restarts nothing else. The applications don't reconnect to their databases, and restart with them. -->
      <rsc_order id="ldap-then-dns1" first="ldap" then="dns1" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="ldap-then-dns2" first="ldap" then="dns2" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="dns1-then-dhcp" first="dns1" then="dhcp" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="dns1-then-proxy" first="dns1" then="proxy" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="ldap-then-db" first="ldap" then="db" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="dns1-then-mail" first="dns1" then="mail" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="db-then-code" first="db" then="code" kind="Mandatory"/>
      <rsc_order id="db-then-tracker" first="db" then="tracker" kind="Mandatory"/>
      <rsc_order id="db-then-wiki" first="db" then="wiki" kind="Mandatory"/>
      <rsc_order id="code-then-dev-anna" first="code" then="dev-anna" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="code-then-dev-boris" first="code" then="dev-boris" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="code-then-dev-chen" first="code" then="dev-chen" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="test-db-then-test-web" first="test-db" then="test-web" kind="Mandatory"/>
      <rsc_order id="test-web-then-test-client" first="test-web" then="test-client" kind="Mandatory"/>

      <!-- One host down must not take both name servers; a host being emptied may hold both for a while. -->
      <rsc_colocation id="dns-apart" rsc="dns2" with-rsc="dns1" score="-500"/>

      <!-- Where each machine is at home. -->
      <rsc_location id="ldap-home" rsc="ldap" node="kvm1" score="100"/>
      <rsc_location id="dns1-home" rsc="dns1" node="kvm1" score="100"/>
      <rsc_location id="dns2-home" rsc="dns2" node="kvm2" score="100"/>
      <rsc_location id="dhcp-home" rsc="dhcp" node="kvm2" score="100"/>
      <rsc_location id="db-home" rsc="db" node="kvm3" score="100"/>
      <rsc_location id="mail-home" rsc="mail" node="kvm1" score="100"/>
      <rsc_location id="proxy-home" rsc="proxy" node="kvm2" score="100"/>
      <rsc_location id="code-home" rsc="code" node="kvm3" score="100"/>
      <rsc_location id="tracker-home" rsc="tracker" node="kvm3" score="100"/>
      <rsc_location id="wiki-home" rsc="wiki" node="kvm1" score="100"/>
      <rsc_location id="backup-home" rsc="backup" node="kvm2" score="100"/>
      <rsc_location id="dev-anna-home" rsc="dev-anna" node="kvm1" score="100"/>
      <rsc_location id="dev-boris-home" rsc="dev-boris" node="kvm2" score="100"/>
      <rsc_location id="dev-chen-home" rsc="dev-chen" node="kvm3" score="100"/>
      <rsc_location id="desk-1-home" rsc="desk-1" node="kvm1" score="100"/>
      <rsc_location id="desk-2-home" rsc="desk-2" node="kvm2" score="100"/>
      <rsc_location id="desk-3-home" rsc="desk-3" node="kvm3" score="100"/>
      <rsc_location id="desk-4-home" rsc="desk-4" node="kvm1" score="100"/>
      <rsc_location id="test-db-home" rsc="test-db" node="kvm2" score="100"/>
      <rsc_location id="test-web-home" rsc="test-web" node="kvm2" score="100"/>
      <rsc_location id="test-client-home" rsc="test-client" node="kvm3" score="100"/>
      <rsc_location id="admin-ip-home" rsc="admin-ip" node="kvm1" score="50"/>
      <rsc_location id="backup-ip-home" rsc="backup-ip" node="kvm2" score="50"/>

      <!-- A host can't be trusted to fence itself. -->
      <rsc_location id="fence-kvm1-elsewhere" rsc="fence-kvm1" node="kvm1" score="-INFINITY"/>
      <rsc_location id="fence-kvm2-elsewhere" rsc="fence-kvm2" node="kvm2" score="-INFINITY"/>
      <rsc_location id="fence-kvm3-elsewhere" rsc="fence-kvm3" node="kvm3" score="-INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="rsc-defaults-stickiness" name="resource-stickiness" value="10"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="kvm1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-kvm1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-kvm1_last_0" operation_key="fence-kvm1_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="1:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;1:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="3c297bd4c142cd1904918c2cedcbb793"/>
          </lrm_resource>
          <lrm_resource id="fence-kvm2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-kvm2_last_0" operation_key="fence-kvm2_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="87:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;87:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="29" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="0e49f6c95ad154fc93afc1f83655fc80"/>
            <lrm_rsc_op id="fence-kvm2_monitor_300000" operation_key="fence-kvm2_monitor_300000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="88:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;88:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="33" rc-code="0" op-status="0" interval="300000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="3a059d7bb5753c657a9404053d09d888"/>
          </lrm_resource>
          <lrm_resource id="fence-kvm3" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-kvm3_last_0" operation_key="fence-kvm3_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="89:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;89:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="30" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="3de0380fe65949c221b4258bdd3b8999"/>
            <lrm_rsc_op id="fence-kvm3_monitor_300000" operation_key="fence-kvm3_monitor_300000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="90:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;90:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="34" rc-code="0" op-status="0" interval="300000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="b812f2a996c475d0210c972ad3d591c9"/>
          </lrm_resource>
          <lrm_resource id="locking" class="ocf" provider="pacemaker" type="controld">
            <lrm_rsc_op id="locking_last_0" operation_key="locking_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="92:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;92:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="31" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="locking_monitor_30000" operation_key="locking_monitor_30000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="99:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;99:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="35" rc-code="0" op-status="0" interval="30000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="02a5bcf940fc8d3239701acb11438d6a"/>
          </lrm_resource>
          <lrm_resource id="images" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="images_last_0" operation_key="images_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="103:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;103:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="37" rc-code="0" op-status="0" interval="0" last-rc-change="1767600007" exec-time="3000" queue-time="0" op-digest="15b8ebfcc451e04f0c61e50c25c0a9b6"/>
            <lrm_rsc_op id="images_monitor_30000" operation_key="images_monitor_30000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="110:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;110:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="38" rc-code="0" op-status="0" interval="30000" last-rc-change="1767600007" exec-time="300" queue-time="0" op-digest="4eed8d8e08315d28a146dc095d2e8696"/>
          </lrm_resource>
          <lrm_resource id="admin-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="admin-ip_last_0" operation_key="admin-ip_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="111:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;111:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="32" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="41d754e65cce5f770755628b09c5b5be"/>
            <lrm_rsc_op id="admin-ip_monitor_10000" operation_key="admin-ip_monitor_10000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="112:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;112:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="36" rc-code="0" op-status="0" interval="10000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="8a42bb41b423eb04e4be76113034253b"/>
          </lrm_resource>
          <lrm_resource id="backup-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="backup-ip_last_0" operation_key="backup-ip_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="7:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;7:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="57f1b0589782942712654f46b1d59c04"/>
          </lrm_resource>
          <lrm_resource id="ldap" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="ldap_last_0" operation_key="ldap_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="115:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;115:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1767600010" exec-time="3000" queue-time="0" op-digest="23756f9f5463394e84b8b9f21bf6e2c2"/>
            <lrm_rsc_op id="ldap_monitor_20000" operation_key="ldap_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="116:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;116:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="42" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600010" exec-time="300" queue-time="0" op-digest="ff54c7ca79736083882d8a647c4e9dc1"/>
          </lrm_resource>
          <lrm_resource id="dns1" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dns1_last_0" operation_key="dns1_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="117:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;117:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="45" rc-code="0" op-status="0" interval="0" last-rc-change="1767600013" exec-time="3000" queue-time="0" op-digest="203b5ce1c683909568f75de5f7dd3d51"/>
            <lrm_rsc_op id="dns1_monitor_20000" operation_key="dns1_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="118:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;118:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="46" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600013" exec-time="300" queue-time="0" op-digest="28ec03cb32fc0a09fe30d5a124a731ae"/>
          </lrm_resource>
          <lrm_resource id="dns2" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dns2_last_0" operation_key="dns2_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="10:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;10:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="a559518ca1f384863e67c8ed63a60424"/>
          </lrm_resource>
          <lrm_resource id="dhcp" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dhcp_last_0" operation_key="dhcp_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="11:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;11:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="015699c4fc65471cfc50fb6b82765fe8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="12:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;12:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="abf1a5673d87732154c456be3d0f7bfe"/>
          </lrm_resource>
          <lrm_resource id="mail" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="125:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;125:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="47" rc-code="0" op-status="0" interval="0" last-rc-change="1767600016" exec-time="3000" queue-time="0" op-digest="4ee4f439b4554c47c3b1b8d751dc8092"/>
            <lrm_rsc_op id="mail_monitor_20000" operation_key="mail_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="126:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;126:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="49" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600016" exec-time="300" queue-time="0" op-digest="ef8c992740648868c99b9ab854bf139d"/>
          </lrm_resource>
          <lrm_resource id="proxy" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="proxy_last_0" operation_key="proxy_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="14:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;14:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="14" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="02b7b66c03b598bd43fc22c46c342b56"/>
          </lrm_resource>
          <lrm_resource id="code" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="code_last_0" operation_key="code_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="15:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;15:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="15" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="0d6e3f9fe41697b84b500d1346d16c04"/>
          </lrm_resource>
          <lrm_resource id="tracker" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="tracker_last_0" operation_key="tracker_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="16:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;16:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="16" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="db229f556bac24c7ecebef02bcfe0f45"/>
          </lrm_resource>
          <lrm_resource id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="wiki_last_0" operation_key="wiki_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="133:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;133:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="48" rc-code="0" op-status="0" interval="0" last-rc-change="1767600016" exec-time="3000" queue-time="0" op-digest="b107b3c09623b7016dd900e12fe0b8de"/>
            <lrm_rsc_op id="wiki_monitor_20000" operation_key="wiki_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="134:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;134:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="50" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600016" exec-time="300" queue-time="0" op-digest="0b6f6f0ead9369b39cf3eb19a805de1d"/>
          </lrm_resource>
          <lrm_resource id="backup" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="backup_last_0" operation_key="backup_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="18:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;18:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="18" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="3c201fdb413d232fdf356e1e4041e9d1"/>
          </lrm_resource>
          <lrm_resource id="dev-anna" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dev-anna_last_0" operation_key="dev-anna_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="137:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;137:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="51" rc-code="0" op-status="0" interval="0" last-rc-change="1767600019" exec-time="3000" queue-time="0" op-digest="5027413ca4f417fc5d03160e762e1880"/>
            <lrm_rsc_op id="dev-anna_monitor_20000" operation_key="dev-anna_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="138:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;138:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="52" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600019" exec-time="300" queue-time="0" op-digest="b1db1bf5cd8ec9b5d409615a79783f53"/>
          </lrm_resource>
          <lrm_resource id="dev-boris" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dev-boris_last_0" operation_key="dev-boris_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="20:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;20:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="d5dac95ca0e4952ab230696511bb3644"/>
          </lrm_resource>
          <lrm_resource id="dev-chen" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dev-chen_last_0" operation_key="dev-chen_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="21:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;21:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="21" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="7cf8547af3d87078cfd6c74b1ff6640c"/>
          </lrm_resource>
          <lrm_resource id="desk-1" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-1_last_0" operation_key="desk-1_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="143:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;143:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="40" rc-code="0" op-status="0" interval="0" last-rc-change="1767600010" exec-time="3000" queue-time="0" op-digest="3aa1d538b30b9633c9cfd0241d8861bf"/>
            <lrm_rsc_op id="desk-1_monitor_20000" operation_key="desk-1_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="144:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;144:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="43" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600010" exec-time="300" queue-time="0" op-digest="7b55594a73c2d8480a00415c8ff2b02c"/>
          </lrm_resource>
          <lrm_resource id="desk-2" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-2_last_0" operation_key="desk-2_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="23:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;23:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="23" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="727143a5f31a058c17b3cd65c792a50c"/>
          </lrm_resource>
          <lrm_resource id="desk-3" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-3_last_0" operation_key="desk-3_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="24:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;24:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="24" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="30a97a4b040eedc2020b8df6254c405e"/>
          </lrm_resource>
          <lrm_resource id="desk-4" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-4_last_0" operation_key="desk-4_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="149:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;149:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="41" rc-code="0" op-status="0" interval="0" last-rc-change="1767600010" exec-time="3000" queue-time="0" op-digest="b645c1a8f90e145b6a58e69cc0b69640"/>
            <lrm_rsc_op id="desk-4_monitor_20000" operation_key="desk-4_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="150:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;150:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="44" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600010" exec-time="300" queue-time="0" op-digest="5db02e96e2d4dc4c4d0ebd391fbee73d"/>
          </lrm_resource>
          <lrm_resource id="test-db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="test-db_last_0" operation_key="test-db_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="26:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;26:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="26" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="6417a0faa7d398a5ae438ebd547b09e4"/>
          </lrm_resource>
          <lrm_resource id="test-web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="test-web_last_0" operation_key="test-web_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="27:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;27:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="27" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="4d88fcdd68da5405d8d1eb4560e97f28"/>
          </lrm_resource>
          <lrm_resource id="test-client" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="test-client_last_0" operation_key="test-client_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="28:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;28:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm1" call-id="28" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="291f7124befd4bbc1e267cfc716d9ae9"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="kvm2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-kvm1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-kvm1_last_0" operation_key="fence-kvm1_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="85:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;85:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="29" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="3c297bd4c142cd1904918c2cedcbb793"/>
            <lrm_rsc_op id="fence-kvm1_monitor_300000" operation_key="fence-kvm1_monitor_300000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="86:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;86:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="32" rc-code="0" op-status="0" interval="300000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="79774dd5385843d4493d068162df6c6c"/>
          </lrm_resource>
          <lrm_resource id="fence-kvm2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-kvm2_last_0" operation_key="fence-kvm2_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="30:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;30:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="0e49f6c95ad154fc93afc1f83655fc80"/>
          </lrm_resource>
          <lrm_resource id="fence-kvm3" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-kvm3_last_0" operation_key="fence-kvm3_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="31:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;31:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="3de0380fe65949c221b4258bdd3b8999"/>
          </lrm_resource>
          <lrm_resource id="locking" class="ocf" provider="pacemaker" type="controld">
            <lrm_rsc_op id="locking_last_0" operation_key="locking_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="91:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;91:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="30" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="locking_monitor_30000" operation_key="locking_monitor_30000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="98:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;98:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="33" rc-code="0" op-status="0" interval="30000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="02a5bcf940fc8d3239701acb11438d6a"/>
          </lrm_resource>
          <lrm_resource id="images" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="images_last_0" operation_key="images_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="102:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;102:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="35" rc-code="0" op-status="0" interval="0" last-rc-change="1767600007" exec-time="3000" queue-time="0" op-digest="15b8ebfcc451e04f0c61e50c25c0a9b6"/>
            <lrm_rsc_op id="images_monitor_30000" operation_key="images_monitor_30000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="109:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;109:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="36" rc-code="0" op-status="0" interval="30000" last-rc-change="1767600007" exec-time="300" queue-time="0" op-digest="4eed8d8e08315d28a146dc095d2e8696"/>
          </lrm_resource>
          <lrm_resource id="admin-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="admin-ip_last_0" operation_key="admin-ip_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="34:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;34:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="41d754e65cce5f770755628b09c5b5be"/>
          </lrm_resource>
          <lrm_resource id="backup-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="backup-ip_last_0" operation_key="backup-ip_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="113:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;113:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="31" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="57f1b0589782942712654f46b1d59c04"/>
            <lrm_rsc_op id="backup-ip_monitor_10000" operation_key="backup-ip_monitor_10000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="114:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;114:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="34" rc-code="0" op-status="0" interval="10000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="b0c873311563c2a93546a4ab1ea7df12"/>
          </lrm_resource>
          <lrm_resource id="ldap" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="ldap_last_0" operation_key="ldap_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="36:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;36:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="23756f9f5463394e84b8b9f21bf6e2c2"/>
          </lrm_resource>
          <lrm_resource id="dns1" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dns1_last_0" operation_key="dns1_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="37:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;37:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="203b5ce1c683909568f75de5f7dd3d51"/>
          </lrm_resource>
          <lrm_resource id="dns2" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dns2_last_0" operation_key="dns2_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="119:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;119:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="43" rc-code="0" op-status="0" interval="0" last-rc-change="1767600013" exec-time="3000" queue-time="0" op-digest="a559518ca1f384863e67c8ed63a60424"/>
            <lrm_rsc_op id="dns2_monitor_20000" operation_key="dns2_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="120:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;120:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="45" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600013" exec-time="300" queue-time="0" op-digest="bc1f02e2109dcf42189b61e797a89b3a"/>
          </lrm_resource>
          <lrm_resource id="dhcp" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dhcp_last_0" operation_key="dhcp_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="121:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;121:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="47" rc-code="0" op-status="0" interval="0" last-rc-change="1767600016" exec-time="3000" queue-time="0" op-digest="015699c4fc65471cfc50fb6b82765fe8"/>
            <lrm_rsc_op id="dhcp_monitor_20000" operation_key="dhcp_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="122:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;122:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="49" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600016" exec-time="300" queue-time="0" op-digest="c8ab70add7e04d0f6f8ffb6f4a244e35"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="40:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;40:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="abf1a5673d87732154c456be3d0f7bfe"/>
          </lrm_resource>
          <lrm_resource id="mail" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="41:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;41:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="4ee4f439b4554c47c3b1b8d751dc8092"/>
          </lrm_resource>
          <lrm_resource id="proxy" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="proxy_last_0" operation_key="proxy_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="127:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;127:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="48" rc-code="0" op-status="0" interval="0" last-rc-change="1767600016" exec-time="3000" queue-time="0" op-digest="02b7b66c03b598bd43fc22c46c342b56"/>
            <lrm_rsc_op id="proxy_monitor_20000" operation_key="proxy_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="128:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;128:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="50" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600016" exec-time="300" queue-time="0" op-digest="697bbef9a22a62eb8bfd5f0a1dc292d8"/>
          </lrm_resource>
          <lrm_resource id="code" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="code_last_0" operation_key="code_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="43:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;43:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="15" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="0d6e3f9fe41697b84b500d1346d16c04"/>
          </lrm_resource>
          <lrm_resource id="tracker" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="tracker_last_0" operation_key="tracker_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="44:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;44:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="16" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="db229f556bac24c7ecebef02bcfe0f45"/>
          </lrm_resource>
          <lrm_resource id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="wiki_last_0" operation_key="wiki_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="45:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;45:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="17" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="b107b3c09623b7016dd900e12fe0b8de"/>
          </lrm_resource>
          <lrm_resource id="backup" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="backup_last_0" operation_key="backup_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="135:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;135:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="37" rc-code="0" op-status="0" interval="0" last-rc-change="1767600010" exec-time="3000" queue-time="0" op-digest="3c201fdb413d232fdf356e1e4041e9d1"/>
            <lrm_rsc_op id="backup_monitor_20000" operation_key="backup_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="136:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;136:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="40" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600010" exec-time="300" queue-time="0" op-digest="f3b935dc11af25e709c9cf0d90350fb4"/>
          </lrm_resource>
          <lrm_resource id="dev-anna" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dev-anna_last_0" operation_key="dev-anna_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="47:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;47:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="19" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="5027413ca4f417fc5d03160e762e1880"/>
          </lrm_resource>
          <lrm_resource id="dev-boris" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dev-boris_last_0" operation_key="dev-boris_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="139:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;139:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="51" rc-code="0" op-status="0" interval="0" last-rc-change="1767600019" exec-time="3000" queue-time="0" op-digest="d5dac95ca0e4952ab230696511bb3644"/>
            <lrm_rsc_op id="dev-boris_monitor_20000" operation_key="dev-boris_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="140:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;140:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="52" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600019" exec-time="300" queue-time="0" op-digest="a096c7bd770ab3b042a3d3ccc65fb3b5"/>
          </lrm_resource>
          <lrm_resource id="dev-chen" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dev-chen_last_0" operation_key="dev-chen_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="49:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;49:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="21" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="7cf8547af3d87078cfd6c74b1ff6640c"/>
          </lrm_resource>
          <lrm_resource id="desk-1" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-1_last_0" operation_key="desk-1_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="50:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;50:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="22" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="3aa1d538b30b9633c9cfd0241d8861bf"/>
          </lrm_resource>
          <lrm_resource id="desk-2" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-2_last_0" operation_key="desk-2_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="145:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;145:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="38" rc-code="0" op-status="0" interval="0" last-rc-change="1767600010" exec-time="3000" queue-time="0" op-digest="727143a5f31a058c17b3cd65c792a50c"/>
            <lrm_rsc_op id="desk-2_monitor_20000" operation_key="desk-2_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="146:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;146:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="41" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600010" exec-time="300" queue-time="0" op-digest="e58f0bc1fd1db63c9241e8af2c656b9a"/>
          </lrm_resource>
          <lrm_resource id="desk-3" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-3_last_0" operation_key="desk-3_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="52:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;52:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="24" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="30a97a4b040eedc2020b8df6254c405e"/>
          </lrm_resource>
          <lrm_resource id="desk-4" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-4_last_0" operation_key="desk-4_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="53:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;53:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="25" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="b645c1a8f90e145b6a58e69cc0b69640"/>
          </lrm_resource>
          <lrm_resource id="test-db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="test-db_last_0" operation_key="test-db_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="151:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;151:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1767600010" exec-time="3000" queue-time="0" op-digest="6417a0faa7d398a5ae438ebd547b09e4"/>
            <lrm_rsc_op id="test-db_monitor_20000" operation_key="test-db_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="152:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;152:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="42" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600010" exec-time="300" queue-time="0" op-digest="10cc1ea52ecb4ab1b72a9eb1005a5ce1"/>
          </lrm_resource>
          <lrm_resource id="test-web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="test-web_last_0" operation_key="test-web_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="153:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;153:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="44" rc-code="0" op-status="0" interval="0" last-rc-change="1767600013" exec-time="3000" queue-time="0" op-digest="4d88fcdd68da5405d8d1eb4560e97f28"/>
            <lrm_rsc_op id="test-web_monitor_20000" operation_key="test-web_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="154:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;154:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="46" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600013" exec-time="300" queue-time="0" op-digest="e156cf8c03e300c4cc49f7dba38025b6"/>
          </lrm_resource>
          <lrm_resource id="test-client" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="test-client_last_0" operation_key="test-client_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="56:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;56:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm2" call-id="28" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="291f7124befd4bbc1e267cfc716d9ae9"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="kvm3" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="fence-kvm1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-kvm1_last_0" operation_key="fence-kvm1_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="57:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;57:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="3c297bd4c142cd1904918c2cedcbb793"/>
          </lrm_resource>
          <lrm_resource id="fence-kvm2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-kvm2_last_0" operation_key="fence-kvm2_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="58:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;58:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="0e49f6c95ad154fc93afc1f83655fc80"/>
          </lrm_resource>
          <lrm_resource id="fence-kvm3" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-kvm3_last_0" operation_key="fence-kvm3_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="59:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;59:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="3de0380fe65949c221b4258bdd3b8999"/>
          </lrm_resource>
          <lrm_resource id="locking" class="ocf" provider="pacemaker" type="controld">
            <lrm_rsc_op id="locking_last_0" operation_key="locking_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="93:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;93:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="29" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="locking_monitor_30000" operation_key="locking_monitor_30000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="100:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;100:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="30" rc-code="0" op-status="0" interval="30000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="02a5bcf940fc8d3239701acb11438d6a"/>
          </lrm_resource>
          <lrm_resource id="images" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="images_last_0" operation_key="images_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="101:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;101:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="31" rc-code="0" op-status="0" interval="0" last-rc-change="1767600007" exec-time="3000" queue-time="0" op-digest="15b8ebfcc451e04f0c61e50c25c0a9b6"/>
            <lrm_rsc_op id="images_monitor_30000" operation_key="images_monitor_30000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="108:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;108:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="32" rc-code="0" op-status="0" interval="30000" last-rc-change="1767600007" exec-time="300" queue-time="0" op-digest="4eed8d8e08315d28a146dc095d2e8696"/>
          </lrm_resource>
          <lrm_resource id="admin-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="admin-ip_last_0" operation_key="admin-ip_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="62:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;62:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="41d754e65cce5f770755628b09c5b5be"/>
          </lrm_resource>
          <lrm_resource id="backup-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="backup-ip_last_0" operation_key="backup-ip_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="63:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;63:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="57f1b0589782942712654f46b1d59c04"/>
          </lrm_resource>
          <lrm_resource id="ldap" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="ldap_last_0" operation_key="ldap_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="64:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;64:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="23756f9f5463394e84b8b9f21bf6e2c2"/>
          </lrm_resource>
          <lrm_resource id="dns1" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dns1_last_0" operation_key="dns1_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="65:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;65:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="203b5ce1c683909568f75de5f7dd3d51"/>
          </lrm_resource>
          <lrm_resource id="dns2" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dns2_last_0" operation_key="dns2_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="66:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;66:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="a559518ca1f384863e67c8ed63a60424"/>
          </lrm_resource>
          <lrm_resource id="dhcp" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dhcp_last_0" operation_key="dhcp_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="67:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;67:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="015699c4fc65471cfc50fb6b82765fe8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="123:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;123:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="35" rc-code="0" op-status="0" interval="0" last-rc-change="1767600013" exec-time="3000" queue-time="0" op-digest="abf1a5673d87732154c456be3d0f7bfe"/>
            <lrm_rsc_op id="db_monitor_20000" operation_key="db_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="124:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;124:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="36" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600013" exec-time="300" queue-time="0" op-digest="48299158d71b638e682a62b8831dfa62"/>
          </lrm_resource>
          <lrm_resource id="mail" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="69:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;69:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="4ee4f439b4554c47c3b1b8d751dc8092"/>
          </lrm_resource>
          <lrm_resource id="proxy" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="proxy_last_0" operation_key="proxy_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="70:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;70:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="14" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="02b7b66c03b598bd43fc22c46c342b56"/>
          </lrm_resource>
          <lrm_resource id="code" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="code_last_0" operation_key="code_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="129:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;129:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="37" rc-code="0" op-status="0" interval="0" last-rc-change="1767600016" exec-time="3000" queue-time="0" op-digest="0d6e3f9fe41697b84b500d1346d16c04"/>
            <lrm_rsc_op id="code_monitor_20000" operation_key="code_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="130:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;130:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="40" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600016" exec-time="300" queue-time="0" op-digest="955c4150a6660d12e5dcb0734dc202c1"/>
          </lrm_resource>
          <lrm_resource id="tracker" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="tracker_last_0" operation_key="tracker_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="131:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;131:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="38" rc-code="0" op-status="0" interval="0" last-rc-change="1767600016" exec-time="3000" queue-time="0" op-digest="db229f556bac24c7ecebef02bcfe0f45"/>
            <lrm_rsc_op id="tracker_monitor_20000" operation_key="tracker_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="132:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;132:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="41" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600016" exec-time="300" queue-time="0" op-digest="ee42e38919933e3f39c83dab2977b512"/>
          </lrm_resource>
          <lrm_resource id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="wiki_last_0" operation_key="wiki_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="73:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;73:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="17" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="b107b3c09623b7016dd900e12fe0b8de"/>
          </lrm_resource>
          <lrm_resource id="backup" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="backup_last_0" operation_key="backup_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="74:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;74:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="18" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="3c201fdb413d232fdf356e1e4041e9d1"/>
          </lrm_resource>
          <lrm_resource id="dev-anna" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dev-anna_last_0" operation_key="dev-anna_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="75:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;75:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="19" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="5027413ca4f417fc5d03160e762e1880"/>
          </lrm_resource>
          <lrm_resource id="dev-boris" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dev-boris_last_0" operation_key="dev-boris_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="76:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;76:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="d5dac95ca0e4952ab230696511bb3644"/>
          </lrm_resource>
          <lrm_resource id="dev-chen" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="dev-chen_last_0" operation_key="dev-chen_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="141:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;141:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="43" rc-code="0" op-status="0" interval="0" last-rc-change="1767600019" exec-time="3000" queue-time="0" op-digest="7cf8547af3d87078cfd6c74b1ff6640c"/>
            <lrm_rsc_op id="dev-chen_monitor_20000" operation_key="dev-chen_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="142:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;142:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="44" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600019" exec-time="300" queue-time="0" op-digest="e9d3fb63187df218fd6a4015048d60dd"/>
          </lrm_resource>
          <lrm_resource id="desk-1" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-1_last_0" operation_key="desk-1_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="78:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;78:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="22" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="3aa1d538b30b9633c9cfd0241d8861bf"/>
          </lrm_resource>
          <lrm_resource id="desk-2" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-2_last_0" operation_key="desk-2_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="79:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;79:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="23" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="727143a5f31a058c17b3cd65c792a50c"/>
          </lrm_resource>
          <lrm_resource id="desk-3" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-3_last_0" operation_key="desk-3_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="147:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;147:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="33" rc-code="0" op-status="0" interval="0" last-rc-change="1767600010" exec-time="3000" queue-time="0" op-digest="30a97a4b040eedc2020b8df6254c405e"/>
            <lrm_rsc_op id="desk-3_monitor_20000" operation_key="desk-3_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="148:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;148:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="34" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600010" exec-time="300" queue-time="0" op-digest="e686de2d8d64c2e84310b294a96baed1"/>
          </lrm_resource>
          <lrm_resource id="desk-4" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desk-4_last_0" operation_key="desk-4_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="81:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;81:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="25" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="b645c1a8f90e145b6a58e69cc0b69640"/>
          </lrm_resource>
          <lrm_resource id="test-db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="test-db_last_0" operation_key="test-db_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="82:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;82:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="26" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="6417a0faa7d398a5ae438ebd547b09e4"/>
          </lrm_resource>
          <lrm_resource id="test-web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="test-web_last_0" operation_key="test-web_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="83:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;83:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="27" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="4d88fcdd68da5405d8d1eb4560e97f28"/>
          </lrm_resource>
          <lrm_resource id="test-client" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="test-client_last_0" operation_key="test-client_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="155:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;155:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1767600016" exec-time="3000" queue-time="0" op-digest="291f7124befd4bbc1e267cfc716d9ae9"/>
            <lrm_rsc_op id="test-client_monitor_20000" operation_key="test-client_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="156:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;156:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="kvm3" call-id="42" rc-code="0" op-status="0" interval="20000" last-rc-change="1767600016" exec-time="300" queue-time="0" op-digest="8c0f4793deb687d62cb0af9d2d50b26c"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
