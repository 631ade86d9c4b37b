<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-8" name="stonith-enabled" value="false"/>
        <nvpair id="nv-9" name="enable-startup-probes" value="false"/>
        <nvpair id="nv-10" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="3"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="instance_attributes-3">
          <nvpair id="nv-4" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-5">
          <nvpair id="nv-6" name="cpu" value="1"/>
          <nvpair id="nv-7" name="memory" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="priority" value="13"/>
        </meta_attributes>
        <operations>
          <op id="op-11" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-14">
          <nvpair id="nv-15" name="priority" value="9"/>
          <nvpair id="nv-16" name="promotable" value="true"/>
          <nvpair id="nv-17" name="interleave" value="true"/>
          <nvpair id="nv-18" name="globally-unique" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-19" name="monitor" interval="10s" role="Slave"/>
            <op id="op-20" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln2">
        <meta_attributes id="ruled-21">
          <rule id="rule-22" score="0" boolean-op="or">
            <date_expression id="date-23" operation="gt" start="2023-01-01"/>
            <date_expression id="date-24" operation="lt" end="2023-01-01"/>
          </rule>
          <nvpair id="nv-25" name="priority" value="13"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-26">
          <nvpair id="nv-27" name="interleave" value="true"/>
          <nvpair id="nv-28" name="notify" value="true"/>
          <nvpair id="nv-29" name="globally-unique" value="true"/>
          <nvpair id="nv-30" name="clone-node-max" value="2"/>
        </meta_attributes>
        <group id="cln2g">
          <meta_attributes id="meta_attributes-31">
            <nvpair id="nv-32" name="failure-timeout" value="20000d"/>
            <nvpair id="nv-33" name="requires" value="fencing"/>
            <nvpair id="nv-34" name="critical" value="false"/>
          </meta_attributes>
          <primitive id="cln2gm0" class="ocf" provider="heartbeat" type="Dummy">
            <operations>
              <op id="op-35" name="monitor" interval="10s"/>
            </operations>
          </primitive>
        </group>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="col-37" rsc="raretag-42" with-rsc="cln1" score="-INFINITY"/>
    </constraints>
    <tags>
      <tag id="raretag-42">
        <obj_ref id="rsc0"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-38">
          <nvpair id="nv-39" name="master-cln1p" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc0_last_failure_0" operation_key="rsc0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="1" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln1p:0" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p:0_last_0" operation_key="cln1p:0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p:0_monitor_10000" operation_key="cln1p:0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln2gm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln2gm0_last_0" operation_key="cln2gm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln2gm0_monitor_10000" operation_key="cln2gm0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="instance_attributes-40">
          <nvpair id="nv-41" name="master-cln1p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="cln1p:1" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p:1_last_0" operation_key="cln1p:1_promote_0" operation="promote" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p:1_monitor_11000" operation_key="cln1p:1_monitor_11000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:8:00000000-0000-0000-0000-000000000000" transition-magic="0:8;3:1:8:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="3" rc-code="8" op-status="0" interval="11000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln2gm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln2gm0_last_0" operation_key="cln2gm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln2gm0_monitor_10000" operation_key="cln2gm0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
    </tickets>
  </status>
</cib>
