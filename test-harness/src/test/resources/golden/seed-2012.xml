<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="true"/>
        <nvpair id="nv-6" name="concurrent-fencing" value="false"/>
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
          <nvpair id="nv-4" name="cpu" value="1"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="rare-30">
          <nvpair id="nv-31" name="requires" value="unfencing"/>
        </meta_attributes>
        <meta_attributes id="rare-26" score="1000">
          <nvpair id="nv-27" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-7" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-8">
          <nvpair id="nv-9" name="promotable" value="true"/>
          <nvpair id="nv-10" name="interleave" value="true"/>
          <nvpair id="nv-11" name="ordered" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-12" name="monitor" interval="10s" role="Slave"/>
            <op id="op-13" name="monitor" interval="11s" role="Master" on-fail="stop"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <meta_attributes id="meta_attributes-28">
          <nvpair id="nv-29" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="op-14" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-16" rsc="rsc0">
        <rule id="rule-17" score="5000">
          <rule id="rule-18" boolean-op="and">
            <expression id="expr-19" attribute="#uname" operation="defined"/>
          </rule>
        </rule>
      </rsc_location>
      <rsc_location id="loc-20" rsc="cln1">
        <rule id="rule-21" score="100">
          <expression id="expr-22" attribute="#uname" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-23" rsc="rsc0" with-rsc="raretag-32" score="INFINITY"/>
    </constraints>
    <tags>
      <tag id="raretag-32">
        <obj_ref id="cln1"/>
      </tag>
    </tags>
    <fencing-topology>
      <fencing-level id="level-15" target="node2" index="1" devices="Fencing"/>
    </fencing-topology>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" crmd="offline" join="down" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="instance_attributes-24">
          <nvpair id="nv-25" name="master-cln1p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="cln1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_promote_0" operation="promote" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_11000" operation_key="cln1p_monitor_11000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:8:00000000-0000-0000-0000-000000000000" transition-magic="0:8;3:1:8:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="3" rc-code="8" op-status="0" interval="11000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing_monitor_120000" operation_key="Fencing_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="false"/>
    </tickets>
  </status>
</cib>
