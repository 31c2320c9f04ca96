<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="11" admin_epoch="0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config>
   <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94" />
    <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync" />
    <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true" />
   </cluster_property_set>
  </crm_config>
  <nodes>
   <node id="1" uname="n1"><utilization id="capacity-1"><nvpair id="memory-1" name="memory" value="4096"/></utilization></node>
   <node id="2" uname="n2"><utilization id="capacity-2"><nvpair id="memory-2" name="memory" value="4096"/></utilization></node>
  </nodes>
  <resources>
   <primitive id="fence" class="stonith" type="fence_ipmilan">
    <instance_attributes id="fence-p">
     <nvpair id="fence-p-pcmk_host_list" name="pcmk_host_list" value="n1 n2" />
    </instance_attributes>
   </primitive>
   <primitive id="member1" class="ocf" provider="heartbeat" type="VirtualDomain"><utilization id="member1-needs"><nvpair id="member1-memory" name="hv_memory" value="512"/></utilization>
    <instance_attributes id="member1-p">
     <nvpair id="member1-p-config" name="config" value="/etc/vms/member1.xml" />
    </instance_attributes>
    <meta_attributes id="member1-meta_attributes">
     <nvpair id="member1-meta_attributes-allow-migrate" name="allow-migrate" value="true" />
    </meta_attributes>
    <operations>
     <op id="member1-monitor-10s" name="monitor" interval="10s" />
    </operations>
   </primitive>
   <primitive id="member2" class="ocf" provider="heartbeat" type="VirtualDomain"><utilization id="member2-needs"><nvpair id="member2-memory" name="hv_memory" value="512"/></utilization>
    <instance_attributes id="member2-p">
     <nvpair id="member2-p-config" name="config" value="/etc/vms/member2.xml" />
    </instance_attributes>
    <meta_attributes id="member2-meta_attributes">
     <nvpair id="member2-meta_attributes-allow-migrate" name="allow-migrate" value="true" />
    </meta_attributes>
    <operations>
     <op id="member2-monitor-10s" name="monitor" interval="10s" />
    </operations>
   </primitive>
  </resources>
  <constraints>
  </constraints>
  <rsc_defaults>
   <meta_attributes id="rsc-options">
    <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="100" />
   </meta_attributes>
  </rsc_defaults>
 </configuration>
 <status>
  <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
   <transient_attributes id="1" />
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="fence" class="stonith" type="fence_ipmilan">
      <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223388" op-digest="f7d9ad65393248c08798d8d6b844d40e" />
     </lrm_resource>
     <lrm_resource id="member1" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="member1_last_0" operation_key="member1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223388" op-digest="8eccbb68173771dd1e5fa418c5f6cd92" />
     </lrm_resource>
     <lrm_resource id="member2" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="member2_last_0" operation_key="member2_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223388" op-digest="1ff26e186ab0c33441d4cfeee0fb16fa" />
      <lrm_rsc_op id="member2_monitor_10000" operation_key="member2_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798223388" op-digest="9edddcc58fb3a03507576fd6ae22f62d" />
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
   <transient_attributes id="2" />
   <lrm id="2">
    <lrm_resources>
     <lrm_resource id="fence" class="stonith" type="fence_ipmilan">
      <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223388" op-digest="f7d9ad65393248c08798d8d6b844d40e" />
     </lrm_resource>
     <lrm_resource id="member1" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="member1_last_0" operation_key="member1_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223388" op-digest="8eccbb68173771dd1e5fa418c5f6cd92" />
      <lrm_rsc_op id="member1_monitor_10000" operation_key="member1_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798223388" op-digest="134798f7c42fd81df307d72651d1a269" />
     </lrm_resource>
     <lrm_resource id="member2" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="member2_last_0" operation_key="member2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223388" op-digest="1ff26e186ab0c33441d4cfeee0fb16fa" />
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>