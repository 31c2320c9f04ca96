<!--
nodes xen1 xen2
service drbd on xen1 xen2
promoted drbd on xen1 xen2
clone disks of drbd promotable=true promoted-max=2
vm web on xen1 migratable
order disks then web first-action=promote then-action=start
set xen1 standby
-->
<cib validate-with="pacemaker-3.10" crm_feature_set="3.20.5" have-quorum="true" dc-uuid="1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="xen1">
        <instance_attributes id="xen1-attributes">
          <nvpair id="xen1-master-drbd" name="master-drbd" value="100"/>
          <nvpair id="xen1-standby" name="standby" value="true"/>
        </instance_attributes>
        <utilization id="xen1-utilization"/>
      </node>
      <node id="2" uname="xen2">
        <instance_attributes id="xen2-attributes">
          <nvpair id="xen2-master-drbd" name="master-drbd" value="100"/>
        </instance_attributes>
        <utilization id="xen2-utilization"/>
      </node>
    </nodes>
    <resources>
      <primitive id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="web-meta_attributes">
          <nvpair id="web-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
      </primitive>
      <clone id="disks">
        <meta_attributes id="disks-meta_attributes">
          <nvpair id="disks-promotable" name="promotable" value="true"/>
          <nvpair id="disks-promoted-max" name="promoted-max" value="2"/>
        </meta_attributes>
        <primitive id="drbd" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="disks-then-web" first="disks" then="web" first-action="promote" then-action="start"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="xen1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1"/>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="drbd" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="drbd_last_0" operation_key="drbd_promote_0" operation="promote" interval="0" call-id="1" rc-code="0" op-status="0" on_node="xen1" transition-key="1:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:0;1:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" on_node="xen1" transition-key="2:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:0;2:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="xen2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2"/>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="drbd" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="drbd_last_0" operation_key="drbd_promote_0" operation="promote" interval="0" call-id="3" rc-code="0" op-status="0" on_node="xen2" transition-key="3:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:0;3:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" interval="0" call-id="4" rc-code="7" op-status="0" on_node="xen2" transition-key="4:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;4:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets/>
  </status>
</cib>
