<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-7" name="stonith-enabled" value="false"/>
        <nvpair id="nv-8" name="no-quorum-policy" value="suicide"/>
        <nvpair id="nv-9" name="cluster-delay" value="30s"/>
        <nvpair id="nv-10" name="shutdown-lock" value="true"/>
        <nvpair id="nv-11" name="shutdown-lock-limit" value="1h"/>
        <nvpair id="nv-12" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="preference" value="200"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="2"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <utilization id="utilization-5">
          <nvpair id="nv-6" name="cpu" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-13">
          <nvpair id="nv-14" name="resource-stickiness" value="1"/>
          <nvpair id="nv-15" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-16">
          <nvpair id="nv-17" name="priority" value="5"/>
          <nvpair id="nv-18" name="resource-stickiness" value="200"/>
          <nvpair id="nv-19" name="target-role" value="Started"/>
        </meta_attributes>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="rare-32" score="1000">
          <nvpair id="nv-33" name="failure-timeout" value="15s"/>
        </meta_attributes>
        <operations>
          <op id="op-20" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="rare-36" score="1000">
          <nvpair id="nv-37" name="critical" value="false"/>
        </meta_attributes>
        <meta_attributes id="rare-34" score="1000">
          <nvpair id="nv-35" name="allow-migrate" value="true"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-23">
          <nvpair id="nv-24" name="target-role" value="Started"/>
          <nvpair id="nv-25" name="is-managed" value="false"/>
          <nvpair id="nv-26" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-21" name="monitor" interval="20s" role="Stopped"/>
          <op id="op-22" name="start" interval="0" timeout="30s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="set-27" kind="Mandatory">
        <resource_set id="rset-28" sequential="true">
          <resource_ref id="cln0"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
        <resource_set id="rset-29">
          <resource_ref id="rsc3"/>
        </resource_set>
      </rsc_order>
      <rsc_order id="ord-30" first="cln0" then="rsc2" kind="Optional" symmetrical="false" require-all="false"/>
      <rsc_colocation id="col-31" rsc="cln0" with-rsc="rsc1" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="false" crmd="offline" join="down" expected="down"/>
    <tickets>
      <ticket_state id="ticketB" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
