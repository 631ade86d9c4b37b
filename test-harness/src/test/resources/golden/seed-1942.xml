<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="false"/>
        <nvpair id="nv-6" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-7" name="cluster-delay" value="30s"/>
        <nvpair id="nv-8" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="preference" value="x"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="3"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-14">
          <nvpair id="nv-15" name="priority" value="7"/>
        </meta_attributes>
        <operations>
          <op id="op-13" name="monitor" interval="10s" on-fail="restart"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-16">
          <nvpair id="nv-17" name="ordered" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-18" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <group id="grp2">
        <meta_attributes id="meta_attributes-19">
          <nvpair id="nv-20" name="migration-threshold" value="2"/>
        </meta_attributes>
        <primitive id="grp2m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-21" name="monitor" interval="10s"/>
            <op id="op-22" name="start" interval="0" timeout="30s"/>
          </operations>
        </primitive>
        <primitive id="grp2m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-23" name="monitor" interval="10s"/>
            <op id="op-24" name="stop" interval="0" on-fail="block"/>
          </operations>
        </primitive>
        <primitive id="grp2m2" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-26">
            <nvpair id="nv-27" name="cpu" value="3"/>
          </utilization>
          <operations>
            <op id="op-25" name="monitor" interval="10s" on-fail="fence"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_order id="ord-28" first="cln1" then="grp2m0" kind="Mandatory" symmetrical="false"/>
      <rsc_location id="loc-29" rsc-pattern="grp" score="0" node="node1"/>
      <rsc_location id="loc-30" rsc="cln1" score="100" node="node1" resource-discovery="never"/>
      <rsc_location id="loc-31" rsc="grp2m1" score="-100" node="node1"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-ruled">
        <rule id="rule-9" score="0">
          <date_expression id="date-10" operation="in_range" start="2023-12-01">
            <duration id="dur-11" days="2"/>
          </date_expression>
        </rule>
        <nvpair id="nv-12" name="resource-stickiness" value="7"/>
      </meta_attributes>
    </rsc_defaults>
    <tags>
      <tag id="tag0">
        <obj_ref id="grp2m0"/>
        <obj_ref id="grp2m1"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <tickets>
      <ticket_state id="ticketA" granted="true" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
