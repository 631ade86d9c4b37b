<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-38" name="stonith-enabled" value="true"/>
        <nvpair id="nv-39" name="no-quorum-policy" value="freeze"/>
        <nvpair id="nv-40" name="placement-strategy" value="balanced"/>
        <nvpair id="nv-41" name="startup-fencing" value="false"/>
        <nvpair id="nv-42" name="shutdown-lock" value="true"/>
        <nvpair id="nv-43" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="1"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="3"/>
          <nvpair id="nv-5" name="memory" value="7"/>
        </utilization>
      </node>
      <node id="3" uname="node3">
        <instance_attributes id="instance_attributes-6">
          <nvpair id="nv-7" name="preference" value="200"/>
        </instance_attributes>
        <utilization id="utilization-8">
          <nvpair id="nv-9" name="cpu" value="5"/>
        </utilization>
      </node>
      <node id="4" uname="node4">
        <instance_attributes id="instance_attributes-10">
          <nvpair id="nv-11" name="preference" value="200"/>
        </instance_attributes>
        <utilization id="utilization-12">
          <nvpair id="nv-13" name="cpu" value="3"/>
        </utilization>
      </node>
      <node id="5" uname="node5">
        <instance_attributes id="instance_attributes-14">
          <nvpair id="nv-15" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-16">
          <nvpair id="nv-17" name="cpu" value="1"/>
        </utilization>
      </node>
      <node id="6" uname="node6">
        <instance_attributes id="instance_attributes-18">
          <nvpair id="nv-19" name="preference" value="INFINITY"/>
        </instance_attributes>
        <utilization id="utilization-20">
          <nvpair id="nv-21" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="7" uname="node7">
        <instance_attributes id="instance_attributes-22">
          <nvpair id="nv-23" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-24">
          <nvpair id="nv-25" name="cpu" value="1"/>
        </utilization>
      </node>
      <node id="8" uname="node8">
        <utilization id="utilization-26">
          <nvpair id="nv-27" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="9" uname="node9">
        <instance_attributes id="instance_attributes-28">
          <nvpair id="nv-29" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-30">
          <nvpair id="nv-31" name="cpu" value="5"/>
        </utilization>
      </node>
      <node id="10" uname="node10">
        <instance_attributes id="instance_attributes-32">
          <nvpair id="nv-33" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-34">
          <nvpair id="nv-35" name="cpu" value="2"/>
        </utilization>
      </node>
      <node id="11" uname="node11">
        <utilization id="utilization-36">
          <nvpair id="nv-37" name="cpu" value="5"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-44">
          <nvpair id="nv-45" name="resource-stickiness" value="1"/>
          <nvpair id="nv-46" name="promotable" value="true"/>
          <nvpair id="nv-47" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-48" name="monitor" interval="10s" role="Slave"/>
            <op id="op-49" name="monitor" interval="11s" role="Master"/>
            <op id="op-50" name="monitor" interval="20s" role="Stopped"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-51">
          <nvpair id="nv-52" name="allow-migrate" value="true"/>
          <nvpair id="nv-53" name="requires" value="quorum"/>
          <nvpair id="nv-54" name="critical" value="false"/>
        </meta_attributes>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-56">
          <nvpair id="nv-57" name="cpu" value="1"/>
          <nvpair id="nv-58" name="memory" value="1"/>
        </utilization>
        <meta_attributes id="meta_attributes-59">
          <nvpair id="nv-60" name="target-role" value="Started"/>
        </meta_attributes>
        <operations>
          <op id="op-55" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <group id="grp3">
        <meta_attributes id="meta_attributes-61">
          <nvpair id="nv-62" name="priority" value="3"/>
          <nvpair id="nv-63" name="resource-stickiness" value="10"/>
          <nvpair id="nv-64" name="maintenance" value="true"/>
        </meta_attributes>
        <primitive id="grp3m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-65" name="monitor" interval="10s" on-fail="demote"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-67">
          <nvpair id="nv-68" name="migration-threshold" value="1"/>
          <nvpair id="nv-69" name="multiple-active" value="stop_start"/>
        </meta_attributes>
        <operations>
          <op id="op-66" name="monitor" interval="10s" on-fail="fence"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-70" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-71" rsc="rsc4" with-rsc="grp3m0" score="100"/>
      <rsc_location id="loc-72" rsc="cln0" score="-100" node="node11"/>
      <rsc_colocation id="col-73" rsc="grp3" with-rsc="rsc2" score="0" influence="true"/>
      <rsc_colocation id="col-74" rsc="rsc2" with-rsc="rsc1" score="INFINITY"/>
      <rsc_order id="ord-75" first="rsc1" then="rsc4" kind="Optional"/>
      <rsc_location id="loc-76" rsc="rsc2" score="-INFINITY" node="node11"/>
      <rsc_order id="ord-77" first="cln0" then="grp3" kind="Optional"/>
      <rsc_location id="loc-78" node="node3" score="-INFINITY">
        <resource_set id="rset-79">
          <resource_ref id="cln0"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_location>
      <rsc_colocation id="set-80" score="INFINITY">
        <resource_set id="rset-81">
          <resource_ref id="rsc2"/>
        </resource_set>
        <resource_set id="rset-82">
          <resource_ref id="grp3m0"/>
        </resource_set>
      </rsc_colocation>
    </constraints>
    <tags>
      <tag id="tag0">
        <obj_ref id="rsc2"/>
        <obj_ref id="grp3m0"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="4" uname="node4" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="5" uname="node5" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="6" uname="node6" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="7" uname="node7" in_ccm="false" crmd="offline" join="down" expected="down">
      <transient_attributes id="7">
        <instance_attributes id="instance_attributes-83">
          <nvpair id="nv-84" name="shutdown" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="8" uname="node8" in_ccm="false" crmd="offline" join="down" expected="down">
      <transient_attributes id="8">
        <instance_attributes id="instance_attributes-85">
          <nvpair id="nv-86" name="shutdown" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="9" uname="node9" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="10" uname="node10" in_ccm="false" crmd="offline" join="down" expected="down"/>
    <node_state id="11" uname="node11" in_ccm="true" crmd="online" join="member" expected="member"/>
    <tickets>
      <ticket_state id="ticketA" granted="false"/>
    </tickets>
  </status>
</cib>
