<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="41" num_updates="7" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="cib-bootstrap-options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/><nvpair id="cib-bootstrap-options-cluster_property_set-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/><nvpair id="cib-bootstrap-options-cluster_property_set-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/><nvpair id="cib-bootstrap-options-cluster_property_set-have-watchdog" name="have-watchdog" value="false"/></cluster_property_set></crm_config>
<nodes>
<node id="1" uname="db1"></node>
<node id="2" uname="db2"></node>
</nodes>
<resources>
<clone id="pgsql-ha"><meta_attributes id="pgsql-ha-meta_attributes"><nvpair id="pgsql-ha-meta_attributes-promotable" name="promotable" value="true"/><nvpair id="pgsql-ha-meta_attributes-notify" name="notify" value="true"/></meta_attributes><primitive id="pgsqld" class="ocf" provider="heartbeat" type="pgsqlms"><operations><op id="pgsqld-monitor-15sMaster" name="monitor" interval="15s" role="Master"/><op id="pgsqld-monitor-16sSlave" name="monitor" interval="16s" role="Slave"/></operations></primitive>
</clone>
<primitive id="pgsql-ip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="pgsql-ip-instance_attributes"><nvpair id="pgsql-ip-instance_attributes-ip" name="ip" value="192.0.2.40"/></instance_attributes><operations><op id="pgsql-ip-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
</resources>
<constraints>
<rsc_colocation id="pgsql-ip-with-pgsql-ha" rsc="pgsql-ip" with-rsc="pgsql-ha" score="INFINITY" with-rsc-role="Master"/>
<rsc_order id="pgsql-ha-then-pgsql-ip" first="pgsql-ha" then="pgsql-ip" first-action="promote" then-action="start" symmetrical="false"/>
</constraints>
<rsc_defaults><meta_attributes id="rsc-options-meta_attributes"><nvpair id="rsc-options-meta_attributes-resource-stickiness" name="resource-stickiness" value="10"/></meta_attributes></rsc_defaults>
</configuration>
<status>
<node_state id="1" uname="db1" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1"><instance_attributes id="status-1"><nvpair id="status-1-master-pgsqld" name="master-pgsqld" value="1001"/></instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources>
<lrm_resource id="pgsqld" class="ocf" provider="heartbeat" type="pgsqlms"><lrm_rsc_op id="pgsqld_last_0" operation_key="pgsqld_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:1:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;1:1:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="db1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1797567896" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>
<lrm_resource id="pgsql-ip" class="ocf" provider="heartbeat" type="IPaddr2"><lrm_rsc_op id="pgsql-ip_last_0" operation_key="pgsql-ip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="2:2:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;2:2:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="db1" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1797567896" exec-time="100" op-digest="7667fcdee8ed403b21f1625eba67163e"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="db2" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="2"><instance_attributes id="status-2"><nvpair id="status-2-master-pgsqld" name="master-pgsqld" value="900"/></instance_attributes></transient_attributes>
<lrm id="2"><lrm_resources>
<lrm_resource id="pgsqld" class="ocf" provider="heartbeat" type="pgsqlms"><lrm_rsc_op id="pgsqld_last_0" operation_key="pgsqld_promote_0" operation="promote" crm_feature_set="3.16.1" transition-key="3:3:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;3:3:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="db2" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1797567896" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>
<lrm_resource id="pgsql-ip" class="ocf" provider="heartbeat" type="IPaddr2"><lrm_rsc_op id="pgsql-ip_last_0" operation_key="pgsql-ip_start_0" operation="start" crm_feature_set="3.16.1" transition-key="4:4:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;4:4:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="db2" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1797567896" exec-time="100" op-digest="7667fcdee8ed403b21f1625eba67163e"/><lrm_rsc_op id="pgsql-ip_monitor_10000" operation_key="pgsql-ip_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="5:5:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;5:5:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="db2" call-id="5" rc-code="0" op-status="0" interval="10000" last-rc-change="1797567896" exec-time="100" op-digest="98eb1f97c306c15148c6820474ab3fef"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>
