<cib validate-with="pacemaker-3.9" crm_feature_set="3.19.0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="strategy" name="placement-strategy" value="balanced"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"><utilization id="n1-room"><nvpair id="n1-memory" name="hv_memory" value="24000"/></utilization></node>
      <node id="2" uname="n2"><utilization id="n2-room"><nvpair id="n2-memory" name="hv_memory" value="24000"/></utilization></node>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-parameters"><nvpair id="fence-hosts" name="pcmk_host_list" value="n1 n2"/></instance_attributes>
      </primitive>
      <primitive id="erp" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="erp-meta"><nvpair id="erp-priority" name="priority" value="10"/></meta_attributes>
        <utilization id="erp-room"><nvpair id="erp-memory" name="hv_memory" value="16000"/></utilization>
        <operations><op id="erp-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
      <primitive id="test" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="test-meta"><nvpair id="test-priority" name="priority" value="0"/></meta_attributes>
        <utilization id="test-room"><nvpair id="test-memory" name="hv_memory" value="12000"/></utilization>
        <operations><op id="test-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="migrate" name="allow-migrate" value="true"/>
        <nvpair id="stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
