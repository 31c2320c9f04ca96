<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="41" num_updates="7" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="cib-bootstrap-options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/><nvpair id="cib-bootstrap-options-cluster_property_set-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/><nvpair id="cib-bootstrap-options-cluster_property_set-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/><nvpair id="cib-bootstrap-options-cluster_property_set-have-watchdog" name="have-watchdog" value="false"/></cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"></node>
<node id="2" uname="n2"></node>
</nodes>
<resources>
<clone id="ms-r0"><meta_attributes id="ms-r0-meta_attributes"><nvpair id="ms-r0-meta_attributes-promotable" name="promotable" value="true"/><nvpair id="ms-r0-meta_attributes-promoted-max" name="promoted-max" value="1"/><nvpair id="ms-r0-meta_attributes-clone-max" name="clone-max" value="2"/><nvpair id="ms-r0-meta_attributes-notify" name="notify" value="true"/></meta_attributes><primitive id="r0" class="ocf" provider="linbit" type="drbd"><instance_attributes id="r0-instance_attributes"><nvpair id="r0-instance_attributes-drbd_resource" name="drbd_resource" value="r0"/></instance_attributes><operations><op id="r0-monitor-29sMaster" name="monitor" interval="29s" role="Master"/><op id="r0-monitor-31sSlave" name="monitor" interval="31s" role="Slave"/></operations></primitive>
</clone>
<primitive id="erp" class="ocf" provider="heartbeat" type="VirtualDomain"><instance_attributes id="erp-instance_attributes"><nvpair id="erp-instance_attributes-config" name="config" value="/etc/libvirt/qemu/erp.xml"/></instance_attributes><meta_attributes id="erp-meta_attributes"><nvpair id="erp-meta_attributes-allow-migrate" name="allow-migrate" value="false"/></meta_attributes><operations><op id="erp-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
</resources>
<constraints>
<rsc_colocation id="erp-with-ms-r0" rsc="erp" with-rsc="ms-r0" score="INFINITY" with-rsc-role="Master"/>
<rsc_order id="ms-r0-then-erp" first="ms-r0" then="erp" first-action="promote" then-action="start"/>
</constraints>
<rsc_defaults><meta_attributes id="rsc-options-meta_attributes"><nvpair id="rsc-options-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1"><instance_attributes id="status-1"><nvpair id="status-1-master-r0" name="master-r0" value="10000"/></instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources>
<lrm_resource id="r0" class="ocf" provider="linbit" type="drbd"><lrm_rsc_op id="r0_last_0" operation_key="r0_promote_0" operation="promote" crm_feature_set="3.16.1" transition-key="6:6:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;6:6:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1797568458" exec-time="100" op-digest="c0e018b73fdf522b6cdd355e125af15e"/></lrm_resource>
<lrm_resource id="erp" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="erp_last_0" operation_key="erp_start_0" operation="start" crm_feature_set="3.16.1" transition-key="7:7:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;7:7:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1797568458" exec-time="100" op-digest="22748159b1ca7422b03fb62d6d25359e"/><lrm_rsc_op id="erp_monitor_10000" operation_key="erp_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="8:8:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;8:8:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="8" rc-code="0" op-status="0" interval="10000" last-rc-change="1797568458" exec-time="100" op-digest="ee66de9c307a48d1349bda53e665e7d9"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="2"><instance_attributes id="status-2"><nvpair id="status-2-master-r0" name="master-r0" value="10000"/></instance_attributes></transient_attributes>
<lrm id="2"><lrm_resources>
<lrm_resource id="r0" class="ocf" provider="linbit" type="drbd"><lrm_rsc_op id="r0_last_0" operation_key="r0_start_0" operation="start" crm_feature_set="3.16.1" transition-key="9:9:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;9:9:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1797568458" exec-time="100" op-digest="c0e018b73fdf522b6cdd355e125af15e"/></lrm_resource>
<lrm_resource id="erp" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="erp_last_0" operation_key="erp_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="10:10:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;10:10:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1797568458" exec-time="100" op-digest="22748159b1ca7422b03fb62d6d25359e"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>
