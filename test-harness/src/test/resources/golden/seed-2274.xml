<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-4" name="stonith-enabled" value="false"/>
        <nvpair id="nv-5" name="no-quorum-policy" value="ignore"/>
        <nvpair id="nv-6" name="node-health-strategy" value="only-green"/>
        <nvpair id="nv-7" name="node-health-red" value="-INFINITY"/>
        <nvpair id="nv-8" name="start-failure-is-fatal" value="false"/>
        <nvpair id="nv-9" name="concurrent-fencing" value="true"/>
        <nvpair id="nv-30" name="shutdown-lock" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="2"/>
          <nvpair id="nv-3" name="memory" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="target-role" value="Stopped"/>
          <nvpair id="nv-14" name="is-managed" value="false"/>
          <nvpair id="nv-15" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-10" name="monitor" interval="10s"/>
          <op id="op-11" name="stop" interval="0" on-fail="ignore"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="rare-31" score="1000">
          <nvpair id="nv-32" name="allow-migrate" value="true"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-16">
          <nvpair id="nv-17" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-18">
          <nvpair id="nv-19" name="allow-migrate" value="true"/>
          <nvpair id="nv-20" name="priority" value="12"/>
          <nvpair id="nv-21" name="resource-stickiness" value="10"/>
          <nvpair id="nv-22" name="failure-timeout" value="20000d"/>
          <nvpair id="nv-23" name="critical" value="false"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="ord-24" first="rsc0" then="rsc2" kind="Mandatory"/>
      <rsc_location id="loc-25" rsc="rsc1" score="INFINITY" node="node1"/>
      <rsc_location id="loc-26" rsc="rsc1" score="-100" node="node1"/>
      <rsc_location id="loc-27" rsc="rsc1" score="-100" node="node1"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-28">
          <nvpair id="nv-29" name="shutdown" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat" shutdown-lock="1600000000">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
