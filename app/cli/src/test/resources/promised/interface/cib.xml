<!-- Each kind of resource, a node that must be fenced, too many replicas, and a mistake. -->
<cib validate-with="pacemaker-3.9" have-quorum="1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
    <resources>
      <primitive id="device" class="stonith" type="fence_dummy"/>
      <group id="pair"><primitive id="one" class="ocf" provider="pacemaker" type="Dummy"/></group>
      <clone id="copies"><primitive id="copied" class="ocf" provider="pacemaker" type="Dummy"/></clone>
      <bundle id="box"><docker image="web:1" replicas="101"/></bundle>
    </resources>
    <constraints>
      <rsc_location id="never" rsc="pair" node="a" score="-INFINITY"/>
      <rsc_location id="mistake" rsc="pair" node="c" score="1"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="b" in_ccm="false" crmd="offline" join="member" expected="member"/>
  </status>
</cib>
