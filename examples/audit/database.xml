<!-- A database on replicated storage with its address, on alpha or beta, and two virtual machines that are ordered after it.

     "systole audit" tells what its administrator learns one day otherwise: whenever alpha is emptied, both machines restart,
     though they can migrate live and run elsewhere. -->
<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="option-cluster-name" name="cluster-name" value="database"/>
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alpha"/>
      <node id="2" uname="beta"/>
      <node id="3" uname="gamma"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_pdu">
        <operations>
          <op id="fence-monitor" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <clone id="data">
        <meta_attributes id="data-meta">
          <nvpair id="data-promotable" name="promotable" value="true"/>
          <nvpair id="data-clone-max" name="clone-max" value="2"/>
          <nvpair id="data-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="drbd-params">
            <nvpair id="drbd-resource" name="drbd_resource" value="data"/>
          </instance_attributes>
          <operations>
            <op id="drbd-monitor-promoted" name="monitor" interval="9s" role="Promoted"/>
            <op id="drbd-monitor" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <group id="database">
        <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
          <operations>
            <op id="files-monitor" name="monitor" interval="20s"/>
          </operations>
        </primitive>
        <primitive id="mariadb" class="ocf" provider="heartbeat" type="mariadb">
          <operations>
            <op id="mariadb-monitor" name="monitor" interval="20s"/>
          </operations>
        </primitive>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <operations>
            <op id="address-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="shop" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="shop-meta">
          <nvpair id="shop-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="shop-monitor" name="monitor" interval="10s"/>
          <op id="shop-stop" name="stop" interval="0" timeout="180s"/>
        </operations>
      </primitive>
      <primitive id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="wiki-meta">
          <nvpair id="wiki-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="wiki-monitor" name="monitor" interval="10s"/>
          <op id="wiki-stop" name="stop" interval="0" timeout="180s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="data-not-on-gamma" rsc="data" node="gamma" score="-INFINITY"/>
      <rsc_colocation id="database-with-data" rsc="database" with-rsc="data" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="data-then-database" first="data" first-action="promote" then="database" then-action="start"/>
      <rsc_order id="database-then-shop" first="database" then="shop"/>
      <rsc_order id="database-then-wiki" first="database" then="wiki"/>
      <rsc_location id="shop-on-gamma" rsc="shop" node="gamma" score="100"/>
      <rsc_location id="wiki-on-beta" rsc="wiki" node="beta" score="100"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="rsc-defaults-stickiness" name="resource-stickiness" value="200"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-drbd" name="master-drbd" value="10000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_pdu">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fence_monitor_60000" operation_key="fence_monitor_60000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="drbd" class="ocf" provider="linbit" type="drbd">
            <lrm_rsc_op id="drbd_last_0" operation_key="drbd_promote_0" operation="promote" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="7:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;7:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="80bbc9ebdcfaaca39d9aafbee0d90d90"/>
            <lrm_rsc_op id="drbd_post_notify_start_0" operation_key="drbd_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="80bbc9ebdcfaaca39d9aafbee0d90d90"/>
            <lrm_rsc_op id="drbd_monitor_11000" operation_key="drbd_monitor_11000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="4" rc-code="0" op-status="0" interval="11000" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="dfc7887853e7060b15822a7a36552e97"/>
            <lrm_rsc_op id="drbd_cancel_11000" operation_key="drbd_cancel_11000" operation="cancel" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="5" rc-code="0" op-status="0" interval="11000" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="dfc7887853e7060b15822a7a36552e97"/>
            <lrm_rsc_op id="drbd_pre_notify_promote_0" operation_key="drbd_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="80bbc9ebdcfaaca39d9aafbee0d90d90"/>
            <lrm_rsc_op id="drbd_post_notify_promote_0" operation_key="drbd_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="8:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;8:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="80bbc9ebdcfaaca39d9aafbee0d90d90"/>
            <lrm_rsc_op id="drbd_monitor_9000" operation_key="drbd_monitor_9000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="9:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:8;9:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="9" rc-code="8" op-status="0" interval="9000" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="dfc7887853e7060b15822a7a36552e97"/>
          </lrm_resource>
          <lrm_resource id="files" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="files_last_0" operation_key="files_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="files_monitor_20000" operation_key="files_monitor_20000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="3" rc-code="0" op-status="0" interval="20000" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="mariadb" class="ocf" provider="heartbeat" type="mariadb">
            <lrm_rsc_op id="mariadb_last_0" operation_key="mariadb_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="mariadb_monitor_20000" operation_key="mariadb_monitor_20000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="3" rc-code="0" op-status="0" interval="20000" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="address" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="address_last_0" operation_key="address_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="address_monitor_10000" operation_key="address_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="shop" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="wiki_last_0" operation_key="wiki_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="alpha" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="beta" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-drbd" name="master-drbd" value="10000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_pdu">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="drbd" class="ocf" provider="linbit" type="drbd">
            <lrm_rsc_op id="drbd_last_0" operation_key="drbd_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="80bbc9ebdcfaaca39d9aafbee0d90d90"/>
            <lrm_rsc_op id="drbd_post_notify_start_0" operation_key="drbd_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="80bbc9ebdcfaaca39d9aafbee0d90d90"/>
            <lrm_rsc_op id="drbd_monitor_11000" operation_key="drbd_monitor_11000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="4" rc-code="0" op-status="0" interval="11000" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="dfc7887853e7060b15822a7a36552e97"/>
            <lrm_rsc_op id="drbd_pre_notify_promote_0" operation_key="drbd_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="80bbc9ebdcfaaca39d9aafbee0d90d90"/>
            <lrm_rsc_op id="drbd_post_notify_promote_0" operation_key="drbd_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="80bbc9ebdcfaaca39d9aafbee0d90d90"/>
          </lrm_resource>
          <lrm_resource id="files" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="files_last_0" operation_key="files_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="mariadb" class="ocf" provider="heartbeat" type="mariadb">
            <lrm_rsc_op id="mariadb_last_0" operation_key="mariadb_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="address" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="address_last_0" operation_key="address_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="shop" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="wiki_last_0" operation_key="wiki_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="wiki_monitor_10000" operation_key="wiki_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="beta" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="gamma" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_pdu">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="gamma" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="drbd" class="ocf" provider="linbit" type="drbd">
            <lrm_rsc_op id="drbd_last_0" operation_key="drbd_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="gamma" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="80bbc9ebdcfaaca39d9aafbee0d90d90"/>
          </lrm_resource>
          <lrm_resource id="files" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="files_last_0" operation_key="files_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="gamma" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="mariadb" class="ocf" provider="heartbeat" type="mariadb">
            <lrm_rsc_op id="mariadb_last_0" operation_key="mariadb_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="gamma" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="address" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="address_last_0" operation_key="address_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="gamma" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="shop" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="gamma" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="shop_monitor_10000" operation_key="shop_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="gamma" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1797501205" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="wiki" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="wiki_last_0" operation_key="wiki_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="gamma" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1797501188" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
