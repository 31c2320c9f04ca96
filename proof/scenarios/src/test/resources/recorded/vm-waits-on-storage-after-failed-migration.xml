<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="26" num_updates="14" admin_epoch="0" have-quorum="true" dc-uuid="1" execution-date="1798159970">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.0-3.0.0"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="office"/>
        <nvpair id="cib-bootstrap-options-scheduling-policy" name="scheduling-policy" value="continuity"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="kvm1"/>
      <node id="2" uname="kvm2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-standby" name="standby" value="on"/>
          <nvpair id="nodes-2-systole-drain" name="systole-drain" value="2026-12-25T00:52:47Z ran=db"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_lab">
        <instance_attributes id="fence-instance_attributes">
          <nvpair id="fence-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="kvm1,kvm2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="db" class="ocf" type="Xen" provider="lab">
        <instance_attributes id="db-instance_attributes">
          <nvpair id="db-instance_attributes-name" name="name" value="db"/>
          <nvpair id="db-instance_attributes-xmfile" name="xmfile" value="/shared/db.cfg"/>
        </instance_attributes>
        <meta_attributes id="db-meta_attributes">
          <nvpair id="db-meta_attributes-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op name="migrate_from" interval="0s" timeout="120s" id="db-migrate_from-interval-0s"/>
          <op name="migrate_to" interval="0s" timeout="120s" id="db-migrate_to-interval-0s"/>
          <op name="monitor" interval="30s" id="db-monitor-interval-30s"/>
          <op name="start" interval="0s" timeout="60s" id="db-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="40s" id="db-stop-interval-0s"/>
        </operations>
      </primitive>
      <primitive id="app" class="ocf" type="Xen" provider="lab">
        <instance_attributes id="app-instance_attributes">
          <nvpair id="app-instance_attributes-name" name="name" value="app"/>
          <nvpair id="app-instance_attributes-xmfile" name="xmfile" value="/shared/app.cfg"/>
        </instance_attributes>
        <meta_attributes id="app-meta_attributes">
          <nvpair id="app-meta_attributes-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op name="migrate_from" interval="0s" timeout="120s" id="app-migrate_from-interval-0s"/>
          <op name="migrate_to" interval="0s" timeout="120s" id="app-migrate_to-interval-0s"/>
          <op name="monitor" interval="30s" id="app-monitor-interval-30s"/>
          <op name="start" interval="0s" timeout="60s" id="app-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="40s" id="app-stop-interval-0s"/>
        </operations>
      </primitive>
      <clone id="storage-clone">
        <primitive id="storage" class="ocf" type="Dummy" provider="lab">
          <operations>
            <op name="migrate_from" interval="0s" timeout="20s" id="storage-migrate_from-interval-0s"/>
            <op name="migrate_to" interval="0s" timeout="20s" id="storage-migrate_to-interval-0s"/>
            <op name="monitor" interval="10s" timeout="20s" id="storage-monitor-interval-10s"/>
            <op name="reload" interval="0s" timeout="20s" id="storage-reload-interval-0s"/>
            <op name="start" interval="0s" timeout="20s" id="storage-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="storage-stop-interval-0s"/>
          </operations>
        </primitive>
        <meta_attributes id="storage-clone-meta_attributes">
          <nvpair id="storage-clone-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
      </clone>
    </resources>
    <constraints>
      <rsc_order first="db" then="app" first-action="start" then-action="start" id="order-db-app-mandatory"/>
      <rsc_order first="storage-clone" then="db" first-action="start" then-action="start" id="order-storage-clone-db-mandatory"/>
      <rsc_colocation rsc="db" with-rsc="storage-clone" score="INFINITY" id="colocation-db-storage-clone-INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="kvm1" in_ccm="1798159852" crmd="1798159852" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.0"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="db" type="Xen" class="ocf" provider="lab">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm_feature_set="3.20.0" transition-key="1000007:1981599016:7:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:7;1000007:1981599016:7:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm1" call-id="42" rc-code="7" op-status="0" interval="0" last-rc-change="1798159967" exec-time="67" op-digest="dfb1758cf4d130a6e35cdc7b9ee929cb"/>
          </lrm_resource>
          <lrm_resource id="fence" type="fence_lab" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm_feature_set="3.20.0" transition-key="3:2:0:2d5a060b-9128-47fa-b544-b8db35cfd244" transition-magic="0:0;3:2:0:2d5a060b-9128-47fa-b544-b8db35cfd244" on_node="kvm1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1798159877" exec-time="293" op-digest="5ac569811cc657d05969df1563efea08"/>
            <lrm_rsc_op id="fence_monitor_60000" operation_key="fence_monitor_60000" operation="monitor" crm_feature_set="3.20.0" transition-key="3:1981598999:0:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:0;3:1981598999:0:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm1" call-id="28" rc-code="0" op-status="0" interval="60000" last-rc-change="1798159905" exec-time="169" op-digest="ef6b4dd1e5aee11cf1ed4c87433c9bdc"/>
          </lrm_resource>
          <lrm_resource id="storage" type="Dummy" class="ocf" provider="lab">
            <lrm_rsc_op id="storage_last_0" operation_key="storage_start_0" operation="start" crm_feature_set="3.20.0" transition-key="14:7:0:2d5a060b-9128-47fa-b544-b8db35cfd244" transition-magic="0:0;14:7:0:2d5a060b-9128-47fa-b544-b8db35cfd244" on_node="kvm1" call-id="23" rc-code="0" op-status="0" interval="0" last-rc-change="1798159889" exec-time="35" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="storage_monitor_10000" operation_key="storage_monitor_10000" operation="monitor" crm_feature_set="3.20.0" transition-key="12:1981598999:0:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:0;12:1981598999:0:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm1" call-id="30" rc-code="0" op-status="0" interval="10000" last-rc-change="1798159906" exec-time="56" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="app" type="Xen" class="ocf" provider="lab">
            <lrm_rsc_op id="app_last_0" operation_key="app_start_0" operation="start" crm_feature_set="3.20.0" transition-key="9:5:0:2d5a060b-9128-47fa-b544-b8db35cfd244" transition-magic="0:0;9:5:0:2d5a060b-9128-47fa-b544-b8db35cfd244" on_node="kvm1" call-id="16" rc-code="0" op-status="0" interval="0" last-rc-change="1798159885" exec-time="1539" op-digest="6686e00d767fb53ae4b1be9832e8993f"/>
            <lrm_rsc_op id="app_monitor_30000" operation_key="app_monitor_30000" operation="monitor" crm_feature_set="3.20.0" transition-key="9:1981598999:0:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:0;9:1981598999:0:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm1" call-id="29" rc-code="0" op-status="0" interval="30000" last-rc-change="1798159905" exec-time="168" op-digest="e23b0be6edb7d4c51324ed7926a0796d"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="kvm2" in_ccm="1798159855" crmd="1798159902" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.0"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="db" type="Xen" class="ocf" provider="lab">
            <lrm_rsc_op id="db_last_failure_0" operation_key="db_monitor_0" operation="monitor" crm_feature_set="3.20.0" transition-key="6:1981599009:7:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:0;6:1981599009:7:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm2" call-id="52" rc-code="0" op-status="0" interval="0" last-rc-change="1798159942" exec-time="86" op-digest="dfb1758cf4d130a6e35cdc7b9ee929cb"/>
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm_feature_set="3.20.0" transition-key="6:1981599016:0:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:0;6:1981599016:0:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm2" call-id="56" rc-code="0" op-status="0" interval="0" last-rc-change="1798159967" exec-time="43" op-digest="dfb1758cf4d130a6e35cdc7b9ee929cb"/>
            <lrm_rsc_op id="db_monitor_30000" operation_key="db_monitor_30000" operation="monitor" crm_feature_set="3.20.0" transition-key="10:1981599010:0:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:0;10:1981599010:0:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm2" call-id="53" rc-code="0" op-status="0" interval="30000" last-rc-change="1798159942" exec-time="57" op-digest="69f995f06eb615f690cea5da0a65e3cb"/>
            <lrm_rsc_op id="db_migrate_to_0" operation_key="db_migrate_to_0" operation="migrate_to" crm_feature_set="3.20.0" transition-key="1000011:1981599015:0:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:1;1000011:1981599015:0:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm2" call-id="55" rc-code="1" op-status="0" interval="0" last-rc-change="1798159967" exec-time="33" migrate_source="kvm2" migrate_target="kvm1" op-digest="dfb1758cf4d130a6e35cdc7b9ee929cb"/>
          </lrm_resource>
          <lrm_resource id="fence" type="fence_lab" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm_feature_set="3.20.0" transition-key="1:1981598996:7:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:7;1:1981598996:7:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm2" call-id="27" rc-code="7" op-status="0" interval="0" last-rc-change="1798159904" exec-time="0" op-digest="5ac569811cc657d05969df1563efea08"/>
          </lrm_resource>
          <lrm_resource id="storage" type="Dummy" class="ocf" provider="lab">
            <lrm_rsc_op id="storage_last_failure_0" operation_key="storage_monitor_0" operation="monitor" crm_feature_set="3.20.0" transition-key="2:1981598997:7:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:0;2:1981598997:7:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm2" call-id="33" rc-code="0" op-status="0" interval="0" last-rc-change="1798159905" exec-time="42" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="storage_last_0" operation_key="storage_start_0" operation="start" crm_feature_set="3.20.0" transition-key="16:1981599006:0:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:0;16:1981599006:0:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm2" call-id="45" rc-code="0" op-status="0" interval="0" last-rc-change="1798159941" exec-time="21" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="storage_monitor_10000" operation_key="storage_monitor_10000" operation="monitor" crm_feature_set="3.20.0" transition-key="17:1981599006:0:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:0;17:1981599006:0:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm2" call-id="46" rc-code="0" op-status="0" interval="10000" last-rc-change="1798159941" exec-time="27" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="app" type="Xen" class="ocf" provider="lab">
            <lrm_rsc_op id="app_last_0" operation_key="app_monitor_0" operation="monitor" crm_feature_set="3.20.0" transition-key="1:1981598997:7:c23f5367-5046-4056-be88-8abc8a8740d7" transition-magic="0:7;1:1981598997:7:c23f5367-5046-4056-be88-8abc8a8740d7" on_node="kvm2" call-id="31" rc-code="7" op-status="0" interval="0" last-rc-change="1798159904" exec-time="162" op-digest="6686e00d767fb53ae4b1be9832e8993f"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
