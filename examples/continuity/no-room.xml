<!--
nodes xen1 xen2 xen3
option placement-strategy=balanced
memory xen1 8
memory xen2 8
memory xen3 8
vm web on xen2 migratable
vm wiki on xen1 migratable
vm db on xen3 migratable
memory web 6
memory wiki 6
memory db 5
set xen3 standby
-->
<cib validate-with="pacemaker-3.10" crm_feature_set="3.20.5" have-quorum="true" dc-uuid="1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="option-placement-strategy" name="placement-strategy" value="balanced"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="xen1">
        <instance_attributes id="xen1-attributes"/>
        <utilization id="xen1-utilization">
          <nvpair id="xen1-memory" name="memory" value="8"/>
        </utilization>
      </node>
      <node id="2" uname="xen2">
        <instance_attributes id="xen2-attributes"/>
        <utilization id="xen2-utilization">
          <nvpair id="xen2-memory" name="memory" value="8"/>
        </utilization>
      </node>
      <node id="3" uname="xen3">
        <instance_attributes id="xen3-attributes">
          <nvpair id="xen3-standby" name="standby" value="true"/>
        </instance_attributes>
        <utilization id="xen3-utilization">
          <nvpair id="xen3-memory" name="memory" value="8"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="web-meta_attributes">
          <nvpair id="web-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <utilization id="web-needs-utilization">
          <nvpair id="web-needs-memory" name="memory" value="6"/>
        </utilization>
      </primitive>
      <primitive id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="wiki-meta_attributes">
          <nvpair id="wiki-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <utilization id="wiki-needs-utilization">
          <nvpair id="wiki-needs-memory" name="memory" value="6"/>
        </utilization>
      </primitive>
      <primitive id="db" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="db-meta_attributes">
          <nvpair id="db-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <utilization id="db-needs-utilization">
          <nvpair id="db-needs-memory" name="memory" value="5"/>
        </utilization>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="xen1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1"/>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" interval="0" call-id="1" rc-code="7" op-status="0" on_node="xen1" transition-key="1:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;1:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="wiki_last_0" operation_key="wiki_start_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" on_node="xen1" transition-key="2:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:0;2:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" interval="0" call-id="3" rc-code="7" op-status="0" on_node="xen1" transition-key="3:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;3:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="xen2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2"/>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" interval="0" call-id="4" rc-code="0" op-status="0" on_node="xen2" transition-key="4:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:0;4:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="wiki_last_0" operation_key="wiki_monitor_0" operation="monitor" interval="0" call-id="5" rc-code="7" op-status="0" on_node="xen2" transition-key="5:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;5:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" interval="0" call-id="6" rc-code="7" op-status="0" on_node="xen2" transition-key="6:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;6:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="xen3" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="3">
        <instance_attributes id="status-3"/>
      </transient_attributes>
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" interval="0" call-id="7" rc-code="7" op-status="0" on_node="xen3" transition-key="7:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;7:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="wiki_last_0" operation_key="wiki_monitor_0" operation="monitor" interval="0" call-id="8" rc-code="7" op-status="0" on_node="xen3" transition-key="8:1:7:11111111-2222-3333-4444-555555555555" transition-magic="0:7;8:1:7:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" interval="0" call-id="9" rc-code="0" op-status="0" on_node="xen3" transition-key="9:1:0:11111111-2222-3333-4444-555555555555" transition-magic="0:0;9:1:0:11111111-2222-3333-4444-555555555555" last-rc-change="1782900000" crm_feature_set="3.20.5" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets/>
  </status>
</cib>
