<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="24" admin_epoch="0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config>
   <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94" />
    <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync" />
    <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true" />
   </cluster_property_set>
  </crm_config>
  <nodes>
   <node id="1" uname="ctl1" />
   <node id="2" uname="ctl2" />
   <node id="3" uname="ctl3" />
   <node id="cmp1" uname="cmp1" type="remote">
    <instance_attributes id="nodes-cmp1">
     <nvpair id="nodes-cmp1-compute-role" name="compute-role" value="true" />
    </instance_attributes>
   </node>
   <node id="cmp2" uname="cmp2" type="remote">
    <instance_attributes id="nodes-cmp2">
     <nvpair id="nodes-cmp2-compute-role" name="compute-role" value="true" />
    </instance_attributes>
   </node>
  </nodes>
  <resources>
   <primitive id="cmp1" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="cmp1-p">
     <nvpair id="cmp1-p-server" name="server" value="cmp1" />
     <nvpair id="cmp1-p-reconnect_interval" name="reconnect_interval" value="300" />
    </instance_attributes>
    <operations>
     <op id="cmp1-monitor-20" name="monitor" interval="20" />
    </operations>
   </primitive>
   <primitive id="cmp2" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="cmp2-p">
     <nvpair id="cmp2-p-server" name="server" value="cmp2" />
     <nvpair id="cmp2-p-reconnect_interval" name="reconnect_interval" value="300" />
    </instance_attributes>
    <operations>
     <op id="cmp2-monitor-20" name="monitor" interval="20" />
    </operations>
   </primitive>
   <primitive id="fence" class="stonith" type="fence_ipmilan">
    <instance_attributes id="fence-p">
     <nvpair id="fence-p-pcmk_host_list" name="pcmk_host_list" value="ctl1 ctl2 ctl3 cmp1 cmp2" />
    </instance_attributes>
   </primitive>
   <primitive id="tenant" class="ocf" provider="heartbeat" type="VirtualDomain">
    <instance_attributes id="tenant-p">
     <nvpair id="tenant-p-config" name="config" value="/etc/vms/tenant.xml" />
    </instance_attributes>
    <meta_attributes id="tenant-meta_attributes">
     <nvpair id="tenant-meta_attributes-allow-migrate" name="allow-migrate" value="true" />
    </meta_attributes>
    <operations>
     <op id="tenant-monitor-10s" name="monitor" interval="10s" />
     <op id="tenant-stop" name="stop" interval="0" timeout="180s" />
    </operations>
   </primitive>
   <primitive id="gpu" class="ocf" provider="heartbeat" type="VirtualDomain">
    <instance_attributes id="gpu-p">
     <nvpair id="gpu-p-config" name="config" value="/etc/vms/gpu.xml" />
    </instance_attributes>
    <meta_attributes id="gpu-meta_attributes">
     <nvpair id="gpu-meta_attributes-allow-migrate" name="allow-migrate" value="true" />
    </meta_attributes>
    <operations>
     <op id="gpu-monitor-10s" name="monitor" interval="10s" />
     <op id="gpu-stop" name="stop" interval="0" timeout="180s" />
    </operations>
   </primitive>
  </resources>
  <constraints>
   <rsc_location id="tenant-on-computes" rsc="tenant" resource-discovery="never">
    <rule id="tenant-on-computes-rule" score="-INFINITY" boolean-op="or">
     <expression id="tenant-on-computes-e0" attribute="compute-role" operation="ne" value="true" />
    </rule>
   </rsc_location>
   <rsc_location id="gpu-on-computes" rsc="gpu" resource-discovery="never">
    <rule id="gpu-on-computes-rule" score="-INFINITY" boolean-op="or">
     <expression id="gpu-on-computes-e0" attribute="compute-role" operation="ne" value="true" />
    </rule>
   </rsc_location>
  </constraints>
  <rsc_defaults>
   <meta_attributes id="rsc-options">
    <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="100" />
   </meta_attributes>
  </rsc_defaults>
 </configuration>
 <status>
  <node_state id="1" uname="ctl1" in_ccm="true" crmd="online" join="member" expected="member">
   <transient_attributes id="1" />
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="cmp1" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="cmp1_last_0" operation_key="cmp1_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223617" op-digest="a644325c7c2c8cb90963aa037d15e200" />
      <lrm_rsc_op id="cmp1_monitor_20000" operation_key="cmp1_monitor_20000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="20000" last-rc-change="1798223617" op-digest="ac1f40b8b406ae1a103f7f421ef1502a" />
     </lrm_resource>
     <lrm_resource id="cmp2" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="cmp2_last_0" operation_key="cmp2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223617" op-digest="1971346c353fb66a5b966f0a2fef5186" />
     </lrm_resource>
     <lrm_resource id="fence" class="stonith" type="fence_ipmilan">
      <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223617" op-digest="477211d5ec545c72d98bb99c0d1746e9" />
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="2" uname="ctl2" in_ccm="true" crmd="online" join="member" expected="member">
   <transient_attributes id="2" />
   <lrm id="2">
    <lrm_resources>
     <lrm_resource id="cmp1" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="cmp1_last_0" operation_key="cmp1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223617" op-digest="a644325c7c2c8cb90963aa037d15e200" />
     </lrm_resource>
     <lrm_resource id="cmp2" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="cmp2_last_0" operation_key="cmp2_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223617" op-digest="1971346c353fb66a5b966f0a2fef5186" />
      <lrm_rsc_op id="cmp2_monitor_20000" operation_key="cmp2_monitor_20000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="20000" last-rc-change="1798223617" op-digest="62e84578843fc36eac15482eef724e89" />
     </lrm_resource>
     <lrm_resource id="fence" class="stonith" type="fence_ipmilan">
      <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223617" op-digest="477211d5ec545c72d98bb99c0d1746e9" />
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="3" uname="ctl3" in_ccm="true" crmd="online" join="member" expected="member">
   <transient_attributes id="3" />
   <lrm id="3">
    <lrm_resources>
     <lrm_resource id="cmp1" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="cmp1_last_0" operation_key="cmp1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223617" op-digest="a644325c7c2c8cb90963aa037d15e200" />
     </lrm_resource>
     <lrm_resource id="cmp2" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="cmp2_last_0" operation_key="cmp2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223617" op-digest="1971346c353fb66a5b966f0a2fef5186" />
     </lrm_resource>
     <lrm_resource id="fence" class="stonith" type="fence_ipmilan">
      <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223617" op-digest="477211d5ec545c72d98bb99c0d1746e9" />
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="cmp2" uname="cmp2">
   <lrm id="cmp2">
    <lrm_resources>
     <lrm_resource id="tenant" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="tenant_last_0" operation_key="tenant_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223617" op-digest="df720cb505e8462b9ee950c3a85825e5" />
     </lrm_resource>
     <lrm_resource id="gpu" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="gpu_last_0" operation_key="gpu_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223617" op-digest="c82f1f1c7bd4e1d62d42984fa482e591" />
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="cmp1" uname="cmp1">
   <lrm id="cmp1">
    <lrm_resources>
     <lrm_resource id="tenant" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="tenant_last_0" operation_key="tenant_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223617" op-digest="df720cb505e8462b9ee950c3a85825e5" />
      <lrm_rsc_op id="tenant_monitor_10000" operation_key="tenant_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798223617" op-digest="4b3f77a3234f1856d33817238c3f4844" />
     </lrm_resource>
     <lrm_resource id="gpu" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="gpu_last_0" operation_key="gpu_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223617" op-digest="c82f1f1c7bd4e1d62d42984fa482e591" />
      <lrm_rsc_op id="gpu_monitor_10000" operation_key="gpu_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798223617" op-digest="24e1a9bfbeedb8d45ee8b7a63f75399a" />
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>