<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="41" num_updates="7" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="cib-bootstrap-options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/><nvpair id="cib-bootstrap-options-cluster_property_set-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/><nvpair id="cib-bootstrap-options-cluster_property_set-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/><nvpair id="cib-bootstrap-options-cluster_property_set-have-watchdog" name="have-watchdog" value="false"/></cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"></node>
<node id="2" uname="n2"></node>
</nodes>
<resources>
<group id="shop"><meta_attributes id="shop-meta_attributes"><nvpair id="shop-meta_attributes-maintenance" name="maintenance" value="true"/></meta_attributes><primitive id="shop-ip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="shop-ip-instance_attributes"><nvpair id="shop-ip-instance_attributes-ip" name="ip" value="192.0.2.20"/></instance_attributes><operations><op id="shop-ip-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
<primitive id="shop-web" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="shop-web-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
<primitive id="shop-db" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="shop-db-meta_attributes"><nvpair id="shop-db-meta_attributes-maintenance" name="maintenance" value="false"/></meta_attributes><operations><op id="shop-db-monitor-10s" name="monitor" interval="10s"/></operations></primitive>
</group>
</resources>
<constraints>
</constraints>
<rsc_defaults><meta_attributes id="rsc-options-meta_attributes"><nvpair id="rsc-options-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1"><instance_attributes id="status-1"><nvpair id="status-1-fail-count-shop-db#monitor_10000" name="fail-count-shop-db#monitor_10000" value="1"/><nvpair id="status-1-last-failure-shop-db#monitor_10000" name="last-failure-shop-db#monitor_10000" value="1797654062"/></instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources>
<lrm_resource id="shop-ip" class="ocf" provider="heartbeat" type="IPaddr2"><lrm_rsc_op id="shop-ip_last_0" operation_key="shop-ip_start_0" operation="start" crm_feature_set="3.16.1" transition-key="3:3:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;3:3:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1797567722" exec-time="100" op-digest="9540a9c69cbe6bd9523b0a891f660c23"/><lrm_rsc_op id="shop-ip_monitor_10000" operation_key="shop-ip_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="4:4:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;4:4:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="4" rc-code="0" op-status="0" interval="10000" last-rc-change="1797567722" exec-time="100" op-digest="7ac14856ecfca6a938b4ef9f75db0fb4"/></lrm_resource>
<lrm_resource id="shop-web" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="shop-web_last_0" operation_key="shop-web_start_0" operation="start" crm_feature_set="3.16.1" transition-key="5:5:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;5:5:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1797567722" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/><lrm_rsc_op id="shop-web_monitor_10000" operation_key="shop-web_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="6:6:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;6:6:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="6" rc-code="0" op-status="0" interval="10000" last-rc-change="1797567722" exec-time="100" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/></lrm_resource>
<lrm_resource id="shop-db" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="shop-db_last_0" operation_key="shop-db_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:1:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:0;1:1:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1797567722" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/><lrm_rsc_op id="shop-db_last_failure_0" operation_key="shop-db_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="2:2:0:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;2:2:0:2f1c1a1e-0000-4000-8000-000000000001" on_node="n1" call-id="2" rc-code="7" op-status="0" interval="10000" last-rc-change="1797654062" exec-time="100" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="2"><lrm_resources>
<lrm_resource id="shop-ip" class="ocf" provider="heartbeat" type="IPaddr2"><lrm_rsc_op id="shop-ip_last_0" operation_key="shop-ip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="7:7:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;7:7:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1797567722" exec-time="100" op-digest="9540a9c69cbe6bd9523b0a891f660c23"/></lrm_resource>
<lrm_resource id="shop-web" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="shop-web_last_0" operation_key="shop-web_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="8:8:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;8:8:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1797567722" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>
<lrm_resource id="shop-db" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="shop-db_last_0" operation_key="shop-db_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="9:9:7:2f1c1a1e-0000-4000-8000-000000000001" transition-magic="0:7;9:9:7:2f1c1a1e-0000-4000-8000-000000000001" on_node="n2" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1797567722" exec-time="100" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>
</lrm_resources></lrm>
</node_state>
</status>
</cib>
