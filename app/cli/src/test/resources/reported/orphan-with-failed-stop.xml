<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="41" num_updates="7" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="cib-bootstrap-options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/><nvpair id="cib-bootstrap-options-cluster_property_set-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/><nvpair id="cib-bootstrap-options-cluster_property_set-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/><nvpair id="cib-bootstrap-options-cluster_property_set-have-watchdog" name="have-watchdog" value="false"/></cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"></node>
<node id="2" uname="n2"></node>
</nodes>
<resources>
<primitive id="newvm" class="ocf" provider="heartbeat" type="VirtualDomain"><instance_attributes id="newvm-instance_attributes"><nvpair id="newvm-instance_attributes-config" name="config" value="/etc/libvirt/qemu/newvm.xml"/></instance_attributes><meta_attributes id="newvm-meta_attributes"><nvpair id="newvm-meta_attributes-allow-migrate" name="allow-migrate" value="true"/></meta_attributes><operations><op id="newvm-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
</resources>
<constraints>
</constraints>
<rsc_defaults><meta_attributes id="rsc-options-meta_attributes"><nvpair id="rsc-options-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1"><instance_attributes id="status-1"><nvpair id="status-1-fail-count-oldvm#stop_0" name="fail-count-oldvm#stop_0" value="INFINITY"/></instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources>
<lrm_resource id="newvm" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="newvm_last_0" operation_key="newvm_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="224:224:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;224:224:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="224" rc-code="7" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="b39e89894c63cdb19bc38575bd17c5f6"/></lrm_resource>
<lrm_resource id="oldvm" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="oldvm_last_failure_0" operation_key="oldvm_stop_0" operation="stop" crm_feature_set="3.16.1" transition-key="223:223:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:1;223:223:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="223" rc-code="1" op-status="0" interval="0" last-rc-change="1797653676" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="2"><lrm_resources>
<lrm_resource id="newvm" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="newvm_last_0" operation_key="newvm_start_0" operation="start" crm_feature_set="3.16.1" transition-key="225:225:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;225:225:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="225" rc-code="0" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="b39e89894c63cdb19bc38575bd17c5f6"/><lrm_rsc_op id="newvm_monitor_10000" operation_key="newvm_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="226:226:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;226:226:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="226" rc-code="0" op-status="0" interval="10000" last-rc-change="1797567676" exec-time="100" op-digest="246133d2bbee8beda8ce0525d5f6db9b"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>
