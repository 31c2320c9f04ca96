<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="41" num_updates="7" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="cib-bootstrap-options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/><nvpair id="cib-bootstrap-options-cluster_property_set-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/><nvpair id="cib-bootstrap-options-cluster_property_set-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/><nvpair id="cib-bootstrap-options-cluster_property_set-have-watchdog" name="have-watchdog" value="false"/></cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"></node>
<node id="2" uname="n2"></node>
</nodes>
<resources>
<group id="pos"><primitive id="pos-fs" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="pos-fs-instance_attributes"><nvpair id="pos-fs-instance_attributes-device" name="device" value="/dev/sdb1"/><nvpair id="pos-fs-instance_attributes-directory" name="directory" value="/pos"/><nvpair id="pos-fs-instance_attributes-fstype" name="fstype" value="ext4"/></instance_attributes><operations><op id="pos-fs-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
<primitive id="pos-db" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="pos-db-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
</group>
</resources>
<constraints>
</constraints>
<rsc_defaults><meta_attributes id="rsc-options-meta_attributes"><nvpair id="rsc-options-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1"><instance_attributes id="status-1"><nvpair id="status-1-fail-count-pos-db#stop_0" name="fail-count-pos-db#stop_0" value="INFINITY"/><nvpair id="status-1-last-failure-pos-db#stop_0" name="last-failure-pos-db#stop_0" value="1797653876"/></instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources>
<lrm_resource id="pos-fs" class="ocf" provider="heartbeat" type="Filesystem"><lrm_rsc_op id="pos-fs_last_0" operation_key="pos-fs_start_0" operation="start" crm_feature_set="3.16.1" transition-key="143:143:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;143:143:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="143" rc-code="0" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="a5b3ebc7ffd10f6f395d923e3d4d2a26"/><lrm_rsc_op id="pos-fs_monitor_10000" operation_key="pos-fs_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="144:144:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;144:144:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="144" rc-code="0" op-status="0" interval="10000" last-rc-change="1797567676" exec-time="100" op-digest="e16c3a0ac63758fcc56e63b18fcfd92d"/></lrm_resource>
<lrm_resource id="pos-db" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="pos-db_last_failure_0" operation_key="pos-db_stop_0" operation="stop" crm_feature_set="3.16.1" transition-key="142:142:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:1;142:142:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="142" rc-code="1" op-status="0" interval="0" last-rc-change="1797653876" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" exit-reason="disk full"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="2"><lrm_resources>
<lrm_resource id="pos-fs" class="ocf" provider="heartbeat" type="Filesystem"><lrm_rsc_op id="pos-fs_last_0" operation_key="pos-fs_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="145:145:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;145:145:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="145" rc-code="7" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="a5b3ebc7ffd10f6f395d923e3d4d2a26"/></lrm_resource>
<lrm_resource id="pos-db" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="pos-db_last_0" operation_key="pos-db_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="146:146:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;146:146:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="146" rc-code="7" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>
