<!-- The scenario for which Systole was begun: two hosts, two virtual machines, an order between them, and
     maintenance of one host after the other without either machine being stopped.

     "systole dev" plays it; "systole simulate" on this file, with xen1 or xen2 in standby, tells what would happen.
     The status at the end is that of a cluster at rest: domU1 runs on xen1, domU2 on xen2. -->
<cib validate-with="pacemaker-3.10" crm_feature_set="3.20.5" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="option-cluster-name" name="cluster-name" value="founding"/>
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="xen1"/>
      <node id="2" uname="xen2"/>
    </nodes>
    <resources>
      <!-- Each host is fenced through its management board, by the other host. If both try at once, the delay lets xen1 win. -->
      <primitive id="fence-xen1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-xen1-params">
          <nvpair id="fence-xen1-host" name="pcmk_host_list" value="xen1"/>
          <nvpair id="fence-xen1-delay" name="pcmk_delay_base" value="10s"/>
          <nvpair id="fence-xen1-ip" name="ip" value="192.168.7.11"/>
          <nvpair id="fence-xen1-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-xen1-username" name="username" value="admin"/>
          <nvpair id="fence-xen1-password" name="password_script" value="/etc/systole/bmc-password"/>
        </instance_attributes>
        <operations>
          <op id="fence-xen1-monitor" name="monitor" interval="5m" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-xen2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-xen2-params">
          <nvpair id="fence-xen2-host" name="pcmk_host_list" value="xen2"/>
          <nvpair id="fence-xen2-ip" name="ip" value="192.168.7.12"/>
          <nvpair id="fence-xen2-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-xen2-username" name="username" value="admin"/>
          <nvpair id="fence-xen2-password" name="password_script" value="/etc/systole/bmc-password"/>
        </instance_attributes>
        <operations>
          <op id="fence-xen2-monitor" name="monitor" interval="5m" timeout="60s"/>
        </operations>
      </primitive>
      <!-- The machines. A large one may take long to migrate: hence the generous time limits. -->
      <primitive id="domU1" class="ocf" provider="heartbeat" type="Xen">
        <meta_attributes id="domU1-meta">
          <nvpair id="domU1-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <instance_attributes id="domU1-params">
          <nvpair id="domU1-xmfile" name="xmfile" value="/etc/xen/domU1.cfg"/>
        </instance_attributes>
        <operations>
          <op id="domU1-start" name="start" interval="0" timeout="60s"/>
          <op id="domU1-stop" name="stop" interval="0" timeout="120s"/>
          <op id="domU1-monitor" name="monitor" interval="10s" timeout="30s"/>
          <op id="domU1-migrate-to" name="migrate_to" interval="0" timeout="20m"/>
          <op id="domU1-migrate-from" name="migrate_from" interval="0" timeout="2m"/>
        </operations>
      </primitive>
      <primitive id="domU2" class="ocf" provider="heartbeat" type="Xen">
        <meta_attributes id="domU2-meta">
          <nvpair id="domU2-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <instance_attributes id="domU2-params">
          <nvpair id="domU2-xmfile" name="xmfile" value="/etc/xen/domU2.cfg"/>
        </instance_attributes>
        <operations>
          <op id="domU2-start" name="start" interval="0" timeout="60s"/>
          <op id="domU2-stop" name="stop" interval="0" timeout="120s"/>
          <op id="domU2-monitor" name="monitor" interval="10s" timeout="30s"/>
          <op id="domU2-migrate-to" name="migrate_to" interval="0" timeout="20m"/>
          <op id="domU2-migrate-from" name="migrate_from" interval="0" timeout="2m"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order first="domU1" id="someid" kind="Mandatory" symmetrical="true" then="domU2"/>
      <!-- Where the machines are at home, and return to after maintenance. -->
      <rsc_location id="domU1-home" rsc="domU1" node="xen1" score="100"/>
      <rsc_location id="domU2-home" rsc="domU2" node="xen2" score="100"/>
      <!-- A host can't be trusted to fence itself. -->
      <rsc_location id="fence-xen1-elsewhere" rsc="fence-xen1" node="xen1" score="-INFINITY"/>
      <rsc_location id="fence-xen2-elsewhere" rsc="fence-xen2" node="xen2" score="-INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="rsc-defaults-stickiness" name="resource-stickiness" value="10"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="xen1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-xen1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-xen1_last_0" operation_key="fence-xen1_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="1:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;1:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="cfde7dc963de941dafc433aaeca7640f"/>
          </lrm_resource>
          <lrm_resource id="fence-xen2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-xen2_last_0" operation_key="fence-xen2_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="11:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;11:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen1" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="a462167ba4c8bcd92af7a13051fc5628"/>
            <lrm_rsc_op id="fence-xen2_monitor_300000" operation_key="fence-xen2_monitor_300000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="12:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;12:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen1" call-id="7" rc-code="0" op-status="0" interval="300000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="a393e6528a2bddecea0b060f718f11e2"/>
          </lrm_resource>
          <lrm_resource id="domU1" class="ocf" provider="heartbeat" type="Xen">
            <lrm_rsc_op id="domU1_last_0" operation_key="domU1_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="13:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;13:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="5975e61d26e2cc24d2f4fb52d11c4d41"/>
            <lrm_rsc_op id="domU1_monitor_10000" operation_key="domU1_monitor_10000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="14:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;14:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen1" call-id="8" rc-code="0" op-status="0" interval="10000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="fedf24d33888f5b9bc42be9418690c47"/>
          </lrm_resource>
          <lrm_resource id="domU2" class="ocf" provider="heartbeat" type="Xen">
            <lrm_rsc_op id="domU2_last_0" operation_key="domU2_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="4:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;4:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen1" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="34c6e9120e4985fb230fd71b50d7a83e"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="xen2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-xen1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-xen1_last_0" operation_key="fence-xen1_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="9:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;9:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen2" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1767600004" exec-time="3000" queue-time="0" op-digest="cfde7dc963de941dafc433aaeca7640f"/>
            <lrm_rsc_op id="fence-xen1_monitor_300000" operation_key="fence-xen1_monitor_300000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="10:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;10:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen2" call-id="6" rc-code="0" op-status="0" interval="300000" last-rc-change="1767600004" exec-time="300" queue-time="0" op-digest="f1c06a47c37480a378aef08c3de3f6b6"/>
          </lrm_resource>
          <lrm_resource id="fence-xen2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-xen2_last_0" operation_key="fence-xen2_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="6:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;6:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen2" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="a462167ba4c8bcd92af7a13051fc5628"/>
          </lrm_resource>
          <lrm_resource id="domU1" class="ocf" provider="heartbeat" type="Xen">
            <lrm_rsc_op id="domU1_last_0" operation_key="domU1_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="7:1:7:5e57015e-0000-4000-8000-000000000001" transition-magic="0:7;7:1:7:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen2" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1767600001" exec-time="300" queue-time="0" op-digest="5975e61d26e2cc24d2f4fb52d11c4d41"/>
          </lrm_resource>
          <lrm_resource id="domU2" class="ocf" provider="heartbeat" type="Xen">
            <lrm_rsc_op id="domU2_last_0" operation_key="domU2_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="15:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;15:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1767600007" exec-time="3000" queue-time="0" op-digest="34c6e9120e4985fb230fd71b50d7a83e"/>
            <lrm_rsc_op id="domU2_monitor_10000" operation_key="domU2_monitor_10000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.20.5" transition-key="16:1:0:5e57015e-0000-4000-8000-000000000001" transition-magic="0:0;16:1:0:5e57015e-0000-4000-8000-000000000001" exit-reason="" on_node="xen2" call-id="8" rc-code="0" op-status="0" interval="10000" last-rc-change="1767600007" exec-time="300" queue-time="0" op-digest="11432623625d7e5c832fcc80ad842545"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
