<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="26" admin_epoch="0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config>
   <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94" />
    <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync" />
    <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true" />
   </cluster_property_set>
  </crm_config>
  <nodes>
   <node id="1" uname="db1" />
   <node id="2" uname="db2" />
  </nodes>
  <resources>
   <primitive id="fence" class="stonith" type="fence_ipmilan">
    <instance_attributes id="fence-p">
     <nvpair id="fence-delay" name="pcmk_delay_max" value="15s"/>
     <nvpair id="fence-p-pcmk_host_list" name="pcmk_host_list" value="db1 db2" />
    </instance_attributes>
   </primitive>
   <clone id="topo-clone">
    <meta_attributes id="topo-clone-meta_attributes">
     <nvpair id="topo-clone-meta_attributes-interleave" name="interleave" value="true" />
    </meta_attributes>
    <primitive id="topo" class="ocf" provider="suse" type="SAPHanaTopology">
     <operations>
      <op id="topo-monitor-10s" name="monitor" interval="10s" />
     </operations>
    </primitive>
   </clone>
   <clone id="hdb-clone">
    <meta_attributes id="hdb-clone-meta_attributes">
     <nvpair id="hdb-clone-meta_attributes-promotable" name="promotable" value="true" />
     <nvpair id="hdb-clone-meta_attributes-clone-max" name="clone-max" value="2" />
     <nvpair id="hdb-clone-meta_attributes-interleave" name="interleave" value="true" />
     <nvpair id="hdb-clone-meta_attributes-notify" name="notify" value="true" />
    </meta_attributes>
    <primitive id="hdb" class="ocf" provider="suse" type="SAPHana">
     <instance_attributes id="hdb-p">
      <nvpair id="hdb-p-SID" name="SID" value="X01" />
     </instance_attributes>
     <operations>
      <op id="hdb-monitor-60" name="monitor" interval="60" role="Promoted" />
      <op id="hdb-monitor-61" name="monitor" interval="61" role="Unpromoted" />
     </operations>
    </primitive>
   </clone>
   <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <operations>
     <op id="vip-monitor-10s" name="monitor" interval="10s" />
    </operations>
   </primitive>
  </resources>
  <constraints>
   <rsc_colocation id="vip-with-hdb-clone" rsc="vip" with-rsc="hdb-clone" score="2000" with-rsc-role="Promoted" />
   <rsc_order id="topo-clone-then-hdb-clone" first="topo-clone" then="hdb-clone" kind="Optional" />
  </constraints>
  <rsc_defaults>
   <meta_attributes id="rsc-options">
    <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="1000" />
    <nvpair id="rsc-options-migration-threshold" name="migration-threshold" value="5000" />
   </meta_attributes>
  </rsc_defaults>
 </configuration>
 <status>
  <node_state id="1" uname="db1" in_ccm="true" crmd="online" join="member" expected="member">
   <transient_attributes id="1">
    <instance_attributes id="status-1">
     <nvpair id="status-1-master-hdb" name="master-hdb" value="150" />
     <nvpair id="status-1-hana_x01_sync_state" name="hana_x01_sync_state" value="PRIM" />
    </instance_attributes>
   </transient_attributes>
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="fence" class="stonith" type="fence_ipmilan">
      <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="acb62ea2bf72abc29bbd18f155c96b64" />
     </lrm_resource>
     <lrm_resource id="topo" class="ocf" provider="suse" type="SAPHanaTopology">
      <lrm_rsc_op id="topo_last_0" operation_key="topo_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
      <lrm_rsc_op id="topo_monitor_10000" operation_key="topo_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798223128" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
     </lrm_resource>
     <lrm_resource id="hdb" class="ocf" provider="suse" type="SAPHana">
      <lrm_rsc_op id="hdb_last_0" operation_key="hdb_promote_0" operation="promote" crm_feature_set="3.16.1" transition-key="5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="d2059da7c3e5fd826ad920dcde6ab6d1" />
      <lrm_rsc_op id="hdb_post_notify_start_0" operation_key="hdb_notify_0" operation="notify" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="d2059da7c3e5fd826ad920dcde6ab6d1" />
      <lrm_rsc_op id="hdb_pre_notify_promote_0" operation_key="hdb_notify_0" operation="notify" crm_feature_set="3.16.1" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="d2059da7c3e5fd826ad920dcde6ab6d1" />
      <lrm_rsc_op id="hdb_post_notify_promote_0" operation_key="hdb_notify_0" operation="notify" crm_feature_set="3.16.1" transition-key="6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="d2059da7c3e5fd826ad920dcde6ab6d1" />
      <lrm_rsc_op id="hdb_monitor_60000" operation_key="hdb_monitor_60000" operation="monitor" crm_feature_set="3.16.1" transition-key="7:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:8;7:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="7" rc-code="8" op-status="0" interval="60000" last-rc-change="1798223128" op-digest="57dd48f02ae00a486a4234506819f237" />
     </lrm_resource>
     <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
      <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
      <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798223128" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="2" uname="db2" in_ccm="true" crmd="online" join="member" expected="member">
   <transient_attributes id="2">
    <instance_attributes id="status-2">
     <nvpair id="status-2-master-hdb" name="master-hdb" value="100" />
     <nvpair id="status-2-hana_x01_sync_state" name="hana_x01_sync_state" value="SOK" />
    </instance_attributes>
   </transient_attributes>
   <lrm id="2">
    <lrm_resources>
     <lrm_resource id="fence" class="stonith" type="fence_ipmilan">
      <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223128" op-digest="acb62ea2bf72abc29bbd18f155c96b64" />
     </lrm_resource>
     <lrm_resource id="topo" class="ocf" provider="suse" type="SAPHanaTopology">
      <lrm_rsc_op id="topo_last_0" operation_key="topo_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
      <lrm_rsc_op id="topo_monitor_10000" operation_key="topo_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798223128" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
     </lrm_resource>
     <lrm_resource id="hdb" class="ocf" provider="suse" type="SAPHana">
      <lrm_rsc_op id="hdb_last_0" operation_key="hdb_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="d2059da7c3e5fd826ad920dcde6ab6d1" />
      <lrm_rsc_op id="hdb_post_notify_start_0" operation_key="hdb_notify_0" operation="notify" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="d2059da7c3e5fd826ad920dcde6ab6d1" />
      <lrm_rsc_op id="hdb_pre_notify_promote_0" operation_key="hdb_notify_0" operation="notify" crm_feature_set="3.16.1" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="d2059da7c3e5fd826ad920dcde6ab6d1" />
      <lrm_rsc_op id="hdb_post_notify_promote_0" operation_key="hdb_notify_0" operation="notify" crm_feature_set="3.16.1" transition-key="5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1798223128" op-digest="d2059da7c3e5fd826ad920dcde6ab6d1" />
      <lrm_rsc_op id="hdb_monitor_61000" operation_key="hdb_monitor_61000" operation="monitor" crm_feature_set="3.16.1" transition-key="6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="6" rc-code="0" op-status="0" interval="61000" last-rc-change="1798223128" op-digest="57dd48f02ae00a486a4234506819f237" />
     </lrm_resource>
     <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
      <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798223128" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>