<!--
nodes xen1 xen2
fencing
vm web on xen1 migratable
service shop on xen1
failed shop stop on xen1 answering 1
-->
<cib validate-with="pacemaker-3.10" crm_feature_set="3.20.5" have-quorum="true" dc-uuid="1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="xen1">
        <instance_attributes id="xen1-attributes"/>
        <utilization id="xen1-utilization"/>
      </node>
      <node id="2" uname="xen2">
        <instance_attributes id="xen2-attributes"/>
        <utilization id="xen2-utilization"/>
      </node>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_ipmilan"/>
      <primitive id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="web-meta_attributes">
          <nvpair id="web-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
      </primitive>
      <primitive id="shop" class="ocf" provider="pacemaker" type="Dummy"/>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="xen1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1"/>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" on_node="xen1" transition-key="1:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:0;1:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" on_node="xen1" transition-key="2:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:0;2:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="shop" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_start_0" operation="start" interval="0" call-id="3" rc-code="0" op-status="0" on_node="xen1" transition-key="3:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:0;3:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="shop_last_failure_0" operation_key="shop_stop_0" operation="stop" interval="0" call-id="4" rc-code="1" op-status="0" on_node="xen1" transition-key="4:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:1;4:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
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
          <lrm_resource id="fence" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" interval="0" call-id="5" rc-code="7" op-status="0" on_node="xen2" transition-key="5:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;5:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" interval="0" call-id="6" rc-code="7" op-status="0" on_node="xen2" transition-key="6:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;6:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="shop" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_monitor_0" operation="monitor" interval="0" call-id="7" rc-code="7" op-status="0" on_node="xen2" transition-key="7:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;7:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets/>
  </status>
</cib>
