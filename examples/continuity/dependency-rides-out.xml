<!--
nodes xen1 xen2 xen3
service db on xen1
vm web on xen3 migratable on-move=keep
order db then web
set xen1 standby
-->
<cib validate-with="pacemaker-3.10" crm_feature_set="3.20.5" have-quorum="1" dc-uuid="xen1">
<configuration>
<crm_config>
<cluster_property_set id="options">
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
</cluster_property_set>
</crm_config>
<nodes>
<node id="xen1" uname="xen1">
<instance_attributes id="xen1-attributes">
<nvpair id="xen1-standby" name="standby" value="true"/>
</instance_attributes>
</node>
<node id="xen2" uname="xen2">
<instance_attributes id="xen2-attributes">
</instance_attributes>
</node>
<node id="xen3" uname="xen3">
<instance_attributes id="xen3-attributes">
</instance_attributes>
</node>
</nodes>
<resources>
<primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
</primitive>
<primitive id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
<meta_attributes id="web-meta">
<nvpair id="web-allow-migrate" name="allow-migrate" value="true"/>
<nvpair id="web-on-move" name="on-move" value="keep"/>
</meta_attributes>
</primitive>
</resources>
<constraints>
<rsc_order id="db-then-web" first="db" then="web"/>
</constraints>
</configuration>
<status>
<node_state id="xen1" uname="xen1" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="xen1">
<lrm_resources>
<lrm_resource id="db" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="xen1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1782900000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
<lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;2:1:7:00000000-0000-0000-0000-000000000000" on_node="xen1" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1782900000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
<node_state id="xen2" uname="xen2" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="xen2">
<lrm_resources>
<lrm_resource id="db" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="3:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;3:1:7:00000000-0000-0000-0000-000000000000" on_node="xen2" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1782900000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
<lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="4:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;4:1:7:00000000-0000-0000-0000-000000000000" on_node="xen2" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1782900000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
<node_state id="xen3" uname="xen3" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="xen3">
<lrm_resources>
<lrm_resource id="db" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="5:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;5:1:7:00000000-0000-0000-0000-000000000000" on_node="xen3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1782900000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
<lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" crm_feature_set="3.20.5" transition-key="6:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;6:1:0:00000000-0000-0000-0000-000000000000" on_node="xen3" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1782900000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
</status>
</cib>
