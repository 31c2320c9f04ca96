<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="41" num_updates="7" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="cib-bootstrap-options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/><nvpair id="cib-bootstrap-options-cluster_property_set-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/><nvpair id="cib-bootstrap-options-cluster_property_set-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/><nvpair id="cib-bootstrap-options-cluster_property_set-have-watchdog" name="have-watchdog" value="false"/></cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"></node>
<node id="2" uname="n2"></node>
<node id="3" uname="n3"></node>
</nodes>
<resources>
<primitive id="mail" class="ocf" provider="heartbeat" type="VirtualDomain"><instance_attributes id="mail-instance_attributes"><nvpair id="mail-instance_attributes-config" name="config" value="/etc/libvirt/qemu/mail.xml"/></instance_attributes><meta_attributes id="mail-meta_attributes"><nvpair id="mail-meta_attributes-allow-migrate" name="allow-migrate" value="true"/></meta_attributes><operations><op id="mail-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
</resources>
<constraints>
<rsc_location id="cli-ban-mail-on-n1" rsc="mail" node="n1" score="-INFINITY"/>
<rsc_location id="mail-never-n3" rsc="mail" node="n3" score="-INFINITY"/>
</constraints>
<rsc_defaults><meta_attributes id="rsc-options-meta_attributes"><nvpair id="rsc-options-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources>
<lrm_resource id="mail" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="mail_last_0" operation_key="mail_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="52:52:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;52:52:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="52" rc-code="7" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="d7a06e9f3063cf2384ba795868937d09"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="2"><lrm_resources>
<lrm_resource id="mail" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="mail_last_0" operation_key="mail_start_0" operation="start" crm_feature_set="3.16.1" transition-key="53:53:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;53:53:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="53" rc-code="0" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="d7a06e9f3063cf2384ba795868937d09"/><lrm_rsc_op id="mail_monitor_10000" operation_key="mail_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="54:54:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;54:54:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="54" rc-code="0" op-status="0" interval="10000" last-rc-change="1797567676" exec-time="100" op-digest="bdbcab15fe4ca16392037389946f0bff"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="3"><lrm_resources>
<lrm_resource id="mail" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="mail_last_0" operation_key="mail_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="55:55:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;55:55:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n3" call-id="55" rc-code="7" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="d7a06e9f3063cf2384ba795868937d09"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>
