<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="41" num_updates="7" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="cib-bootstrap-options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="true"/><nvpair id="cib-bootstrap-options-cluster_property_set-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/><nvpair id="cib-bootstrap-options-cluster_property_set-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/><nvpair id="cib-bootstrap-options-cluster_property_set-have-watchdog" name="have-watchdog" value="false"/></cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"></node>
<node id="2" uname="n2"></node>
</nodes>
<resources>
<primitive id="fence-n" class="stonith" type="fence_ipmilan"></primitive>
<primitive id="geo" class="ocf" provider="heartbeat" type="VirtualDomain"><instance_attributes id="geo-instance_attributes"><nvpair id="geo-instance_attributes-config" name="config" value="/etc/libvirt/qemu/geo.xml"/></instance_attributes><meta_attributes id="geo-meta_attributes"><nvpair id="geo-meta_attributes-allow-migrate" name="allow-migrate" value="true"/></meta_attributes><operations><op id="geo-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
<primitive id="local" class="ocf" provider="heartbeat" type="VirtualDomain"><instance_attributes id="local-instance_attributes"><nvpair id="local-instance_attributes-config" name="config" value="/etc/libvirt/qemu/local.xml"/></instance_attributes><meta_attributes id="local-meta_attributes"><nvpair id="local-meta_attributes-allow-migrate" name="allow-migrate" value="true"/></meta_attributes><operations><op id="local-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
</resources>
<constraints>
<rsc_ticket id="geo-needs-ticketA" rsc="geo" ticket="ticketA" loss-policy="fence"/>
</constraints>
<rsc_defaults><meta_attributes id="rsc-options-meta_attributes"><nvpair id="rsc-options-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration>
<status>
<tickets><ticket_state id="ticketA" granted="false" last-granted="1797649076"/></tickets>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources>
<lrm_resource id="geo" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="geo_last_0" operation_key="geo_start_0" operation="start" crm_feature_set="3.16.1" transition-key="173:173:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;173:173:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="173" rc-code="0" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="ff626ccba77da670efe8332154483618"/><lrm_rsc_op id="geo_monitor_10000" operation_key="geo_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="174:174:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;174:174:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="174" rc-code="0" op-status="0" interval="10000" last-rc-change="1797567676" exec-time="100" op-digest="92ced1eefa925f9719c1379ad828b123"/></lrm_resource>
<lrm_resource id="local" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="local_last_0" operation_key="local_start_0" operation="start" crm_feature_set="3.16.1" transition-key="175:175:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;175:175:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="175" rc-code="0" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="67638b934ebd07904bc58fabaa4c9543"/><lrm_rsc_op id="local_monitor_10000" operation_key="local_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="176:176:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;176:176:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="176" rc-code="0" op-status="0" interval="10000" last-rc-change="1797567676" exec-time="100" op-digest="f24ad3405b8a6a3315af41c90aadabf6"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="2"><lrm_resources>
<lrm_resource id="fence-n" class="stonith" type="fence_ipmilan"><lrm_rsc_op id="fence-n_last_0" operation_key="fence-n_start_0" operation="start" crm_feature_set="3.16.1" transition-key="177:177:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;177:177:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="177" rc-code="0" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>
<lrm_resource id="geo" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="geo_last_0" operation_key="geo_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="178:178:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;178:178:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="178" rc-code="7" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="ff626ccba77da670efe8332154483618"/></lrm_resource>
<lrm_resource id="local" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="local_last_0" operation_key="local_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="179:179:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;179:179:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="179" rc-code="7" op-status="0" interval="0" last-rc-change="1797567676" exec-time="100" op-digest="67638b934ebd07904bc58fabaa4c9543"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>
