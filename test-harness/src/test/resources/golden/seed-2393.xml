<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-10" name="stonith-enabled" value="true"/>
        <nvpair id="nv-11" name="no-quorum-policy" value="freeze"/>
        <nvpair id="nv-12" name="placement-strategy" value="minimal"/>
        <nvpair id="nv-13" name="stonith-action" value="off"/>
        <nvpair id="nv-14" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="2"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <utilization id="utilization-5">
          <nvpair id="nv-6" name="cpu" value="1"/>
        </utilization>
      </node>
      <node id="3" uname="node3">
        <utilization id="utilization-7">
          <nvpair id="nv-8" name="cpu" value="2"/>
          <nvpair id="nv-9" name="memory" value="8"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-15">
          <nvpair id="nv-16" name="priority" value="2"/>
          <nvpair id="nv-17" name="multiple-active" value="stop_start"/>
          <nvpair id="nv-18" name="interleave" value="true"/>
          <nvpair id="nv-19" name="ordered" value="true"/>
          <nvpair id="nv-20" name="notify" value="true"/>
          <nvpair id="nv-21" name="clone-max" value="4"/>
          <nvpair id="nv-22" name="clone-min" value="1"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-23" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-24">
          <nvpair id="nv-25" name="promotable" value="true"/>
          <nvpair id="nv-26" name="promoted-max" value="0"/>
          <nvpair id="nv-27" name="ordered" value="true"/>
          <nvpair id="nv-28" name="notify" value="true"/>
          <nvpair id="nv-29" name="clone-max" value="3"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-30" name="monitor" interval="10s" role="Slave"/>
            <op id="op-31" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-32">
          <nvpair id="nv-33" name="resource-stickiness" value="10"/>
          <nvpair id="nv-34" name="interleave" value="true"/>
          <nvpair id="nv-35" name="notify" value="true"/>
          <nvpair id="nv-36" name="clone-max" value="1"/>
        </meta_attributes>
        <group id="cln2g">
          <meta_attributes id="meta_attributes-37">
            <nvpair id="nv-38" name="resource-stickiness" value="1"/>
            <nvpair id="nv-39" name="requires" value="quorum"/>
          </meta_attributes>
          <primitive id="cln2gm0" class="ocf" provider="heartbeat" type="Dummy">
            <utilization id="utilization-42">
              <nvpair id="nv-43" name="cpu" value="2"/>
            </utilization>
            <operations>
              <op id="op-40" name="monitor" interval="10s"/>
              <op id="op-41" name="stop" interval="0" on-fail="block"/>
            </operations>
          </primitive>
          <primitive id="cln2gm1" class="ocf" provider="heartbeat" type="Dummy"/>
          <primitive id="cln2gm2" class="ocf" provider="heartbeat" type="Dummy">
            <operations>
              <op id="op-44" name="monitor" interval="10s"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-46">
          <nvpair id="nv-47" name="multiple-active" value="block"/>
        </meta_attributes>
        <operations>
          <op id="op-45" name="monitor" interval="10s" on-fail="demote"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-49">
          <nvpair id="nv-50" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="op-48" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-51" name="monitor" interval="120s"/>
        </operations>
      </primitive>
      <primitive id="Fencing1" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-52" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-53" rsc="cln2" with-rsc="cln1" score="5000" with-rsc-role="Master"/>
      <rsc_colocation id="col-54" rsc="cln0" with-rsc="cln1" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-55">
          <nvpair id="nv-56" name="maintenance" value="true"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="false" crmd="offline" join="down" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="instance_attributes-57">
          <nvpair id="nv-58" name="shutdown" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="false" crmd="offline" join="down" expected="member"/>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
