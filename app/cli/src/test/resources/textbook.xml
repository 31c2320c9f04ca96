<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="kvm1"/>
      <node id="2" uname="kvm2"/>
      <node id="3" uname="kvm3"/>
    </nodes>
    <resources>
      <primitive id="fence-kvm1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-kvm1-params"><nvpair id="fence-kvm1-host" name="pcmk_host_list" value="kvm1"/></instance_attributes>
      </primitive>
      <primitive id="fence-kvm2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-kvm2-params"><nvpair id="fence-kvm2-host" name="pcmk_host_list" value="kvm2"/></instance_attributes>
      </primitive>
      <primitive id="fence-kvm3" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-kvm3-params"><nvpair id="fence-kvm3-host" name="pcmk_host_list" value="kvm3"/></instance_attributes>
      </primitive>
      <primitive id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="web-meta"><nvpair id="web-live" name="allow-migrate" value="true"/></meta_attributes>
        <operations>
          <op id="web-start" name="start" interval="0" timeout="90s"/>
          <op id="web-stop" name="stop" interval="0" timeout="90s"/>
          <op id="web-monitor" name="monitor" interval="10s" timeout="30s"/>
        </operations>
      </primitive>
      <primitive id="db" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="db-meta"><nvpair id="db-live" name="allow-migrate" value="true"/></meta_attributes>
        <operations>
          <op id="db-start" name="start" interval="0" timeout="90s"/>
          <op id="db-stop" name="stop" interval="0" timeout="90s"/>
          <op id="db-monitor" name="monitor" interval="10s" timeout="30s"/>
        </operations>
      </primitive>
      <primitive id="mail" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="mail-meta"><nvpair id="mail-live" name="allow-migrate" value="true"/></meta_attributes>
        <operations>
          <op id="mail-start" name="start" interval="0" timeout="90s"/>
          <op id="mail-stop" name="stop" interval="0" timeout="90s"/>
          <op id="mail-monitor" name="monitor" interval="10s" timeout="30s"/>
        </operations>
      </primitive>
      <group id="front">
        <primitive id="vip" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="proxy" class="ocf" provider="heartbeat" type="Dummy"/>
      </group>
      <clone id="storage-clone">
        <meta_attributes id="storage-meta"><nvpair id="storage-interleave" name="interleave" value="true"/></meta_attributes>
        <primitive id="storage" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="fence-kvm1-elsewhere" rsc="fence-kvm1" node="kvm1" score="-INFINITY"/>
      <rsc_location id="fence-kvm2-elsewhere" rsc="fence-kvm2" node="kvm2" score="-INFINITY"/>
      <rsc_location id="fence-kvm3-elsewhere" rsc="fence-kvm3" node="kvm3" score="-INFINITY"/>
      <rsc_location id="web-home" rsc="web" node="kvm1" score="50"/>
      <rsc_location id="db-home" rsc="db" node="kvm2" score="50"/>
      <rsc_location id="front-home" rsc="front" node="kvm2" score="50"/>
      <rsc_location id="mail-home" rsc="mail" node="kvm3" score="50"/>
      <rsc_order id="storage-then-db" first="storage-clone" then="db"/>
      <rsc_colocation id="db-with-storage" rsc="db" with-rsc="storage-clone" score="INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"><nvpair id="stickiness" name="resource-stickiness" value="100"/></meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
