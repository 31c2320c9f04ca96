<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="41" num_updates="7" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="cib-bootstrap-options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/><nvpair id="cib-bootstrap-options-cluster_property_set-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/><nvpair id="cib-bootstrap-options-cluster_property_set-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/><nvpair id="cib-bootstrap-options-cluster_property_set-have-watchdog" name="have-watchdog" value="false"/></cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"></node>
<node id="2" uname="n2"></node>
</nodes>
<resources>
<primitive id="web" class="ocf" provider="heartbeat" type="VirtualDomain"><instance_attributes id="web-instance_attributes"><nvpair id="web-instance_attributes-config" name="config" value="/etc/libvirt/qemu/web.xml"/></instance_attributes><meta_attributes id="web-meta_attributes"><nvpair id="web-meta_attributes-allow-migrate" name="allow-migrate" value="true"/></meta_attributes><operations><op id="web-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
<primitive id="job" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="job-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
</resources>
<constraints>
<rsc_location id="location-web-n1-INFINITY" rsc="web" node="n1" score="INFINITY"/>
<rsc_location id="location-job-n1-INFINITY" rsc="job" node="n1" score="INFINITY"/>
</constraints>
<rsc_defaults><meta_attributes id="rsc-options-meta_attributes"><nvpair id="rsc-options-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources>
<lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:1:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;1:1:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797568515" exec-time="100" op-digest="2570e2984f18055289f7ad2516526147"/></lrm_resource>
<lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="job_last_0" operation_key="job_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="2:2:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;2:2:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1797568515" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="2"><lrm_resources>
<lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" crm_feature_set="3.16.1" transition-key="3:3:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;3:3:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1797568515" exec-time="100" op-digest="2570e2984f18055289f7ad2516526147"/><lrm_rsc_op id="web_monitor_10000" operation_key="web_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="4:4:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;4:4:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="4" rc-code="0" op-status="0" interval="10000" last-rc-change="1797568515" exec-time="100" op-digest="5abc217509f26f910197cc8da8b21e7f"/></lrm_resource>
<lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="job_last_0" operation_key="job_start_0" operation="start" crm_feature_set="3.16.1" transition-key="5:5:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;5:5:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1797568515" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/><lrm_rsc_op id="job_monitor_10000" operation_key="job_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="6:6:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;6:6:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="6" rc-code="0" op-status="0" interval="10000" last-rc-change="1797568515" exec-time="100" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>
