<!-- States for FactFieldsTest that random clusters rarely have. The time is 1000. -->
<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-0" name="node-pending-timeout" value="10s"/>
        <nvpair id="option-1" name="fence-remote-without-quorum" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="up"/><node id="2" uname="lost"/><node id="3" uname="joining"/></nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_dummy"/>
      <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
      <primitive id="vm" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="vm-meta">
        <nvpair id="vm-0" name="remote-node" value="guest"/>
      </meta_attributes></primitive>
      <primitive id="launched" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="launched-meta">
        <nvpair id="launched-0" name="container" value="vm"/>
      </meta_attributes></primitive>
      <primitive id="expiring" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="expiring-meta">
        <nvpair id="expiring-0" name="failure-timeout" value="60s"/>
      </meta_attributes></primitive>
      <primitive id="ignored" class="ocf" provider="heartbeat" type="Dummy">
        <operations><op id="ignored-monitor" name="monitor" interval="10s" on-fail="ignore"/></operations>
      </primitive>
      <primitive id="stuck" class="ocf" provider="heartbeat" type="Dummy"/>
      <clone id="unique"><meta_attributes id="unique-meta">
        <nvpair id="unique-0" name="promotable" value="true"/>
        <nvpair id="unique-1" name="globally-unique" value="true"/>
      </meta_attributes><primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>
    </resources>
    <constraints><rsc_order id="advisory" first="vm" then="ignored" score="0"/></constraints>
  </configuration>
  <status>
    <events>
      <event type="fencing-cause" time="10000" node="up" resource="stuck" detail="stop_0"/>
      <event type="fencing-cause" time="20000" node="up" resource="stuck" detail="stop_0"/>
      <event type="fencing-cause" time="30000" node="up" resource="stuck" detail="stop_0"/>
      <event type="failure" time="100000" node="up" resource="stuck" detail="stop"/>
    </events>
    <node_state id="1" uname="up" in_ccm="10" crmd="10" join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="status-1">
        <nvpair id="a" name="fail-count-ignored#monitor_10000" value="1"/>
        <nvpair id="b" name="fail-count-expiring#monitor_10000" value="2"/>
        <nvpair id="c" name="last-failure-expiring#monitor_10000" value="990"/>
        <nvpair id="d" name="master-db:0" value="5"/>
      </instance_attributes><attribute_ages><age name="master-db:0" since="900"/></attribute_ages></transient_attributes>
      <lrm id="1"><lrm_resources>
      <lrm_resource id="ignored" class="ocf" provider="heartbeat" type="Dummy">
        <lrm_rsc_op id="ignored_last_failure_0" operation="monitor" interval="10000" call-id="2" rc-code="1" op-status="0"
            transition-key="1:1:0:x" transition-magic="0:1;1:1:0:x" last-rc-change="100"/>
      </lrm_resource>
      <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="far_last_failure_0" operation="monitor" interval="10000" call-id="2" rc-code="1" op-status="0"
            transition-key="1:1:0:x" transition-magic="0:1;1:1:0:x" last-rc-change="100"/>
      </lrm_resource>
      <lrm_resource id="guest" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="guest_last_failure_0" operation="monitor" interval="10000" call-id="2" rc-code="1" op-status="0"
            transition-key="1:1:0:x" transition-magic="0:1;1:1:0:x" last-rc-change="100"/>
      </lrm_resource>
      <lrm_resource id="stuck" class="ocf" provider="heartbeat" type="Dummy">
        <lrm_rsc_op id="stuck_last_failure_0" operation="stop" interval="0" call-id="2" rc-code="1" op-status="0"
            transition-key="1:1:0:x" transition-magic="0:1;1:1:0:x" last-rc-change="100"/>
      </lrm_resource>
      <lrm_resource id="expiring" class="ocf" provider="heartbeat" type="Dummy">
        <lrm_rsc_op id="expiring_last_failure_0" operation="monitor" interval="10000" call-id="2" rc-code="1" op-status="0"
            transition-key="1:1:0:x" transition-magic="0:1;1:1:0:x" last-rc-change="100" op-digest="outdated"/>
      </lrm_resource>
      <lrm_resource id="launched" class="ocf" provider="heartbeat" type="Dummy">
        <lrm_rsc_op id="launched_last_failure_0" operation="monitor" interval="10000" call-id="2" rc-code="1" op-status="0"
            transition-key="1:1:0:x" transition-magic="0:1;1:1:0:x" last-rc-change="100" op-digest="outdated"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="2" uname="lost" in_ccm="0" crmd="0" join="down" expected="member">
      <lrm id="2"><lrm_resources>
      <lrm_resource id="vm" class="ocf" provider="heartbeat" type="Dummy">
        <lrm_rsc_op id="vm_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0"
            transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" last-rc-change="100" op-digest="outdated"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="3" uname="joining" in_ccm="10" crmd="0" join="down" expected="down"/>
  </status>
</cib>
