<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-4" name="stonith-enabled" value="false"/>
        <nvpair id="nv-5" name="no-quorum-policy" value="freeze"/>
        <nvpair id="nv-6" name="placement-strategy" value="utilization"/>
        <nvpair id="nv-7" name="enable-startup-probes" value="false"/>
        <nvpair id="nv-8" name="stonith-action" value="off"/>
        <nvpair id="nv-9" name="shutdown-lock" value="true"/>
        <nvpair id="nv-10" name="concurrent-fencing" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="1"/>
          <nvpair id="nv-3" name="memory" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <template id="tpl-rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-25">
          <nvpair id="nv-26" name="resource-stickiness" value="33"/>
        </meta_attributes>
      </template>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="allow-migrate" value="true"/>
          <nvpair id="nv-14" name="resource-stickiness" value="1"/>
          <nvpair id="nv-15" name="migration-threshold" value="2"/>
        </meta_attributes>
        <operations>
          <op id="op-11" name="start" interval="0" timeout="30s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="ruled-19">
          <rule id="rule-20" score="0">
            <date_expression id="date-21" operation="date_spec">
              <date_spec id="spec-22" hours="9-23"/>
            </date_expression>
          </rule>
          <nvpair id="nv-23" name="priority" value="13"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-17">
          <nvpair id="nv-18" name="failure-timeout" value="60s"/>
        </meta_attributes>
        <operations>
          <op id="op-16" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc2" template="tpl-rsc2">
        <operations>
          <op id="op-24" name="monitor" interval="10s" on-fail="standby"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="set-27" score="INFINITY">
        <resource_set id="rset-28">
          <resource_ref id="rsc0"/>
        </resource_set>
        <resource_set id="rset-29" sequential="true">
          <resource_ref id="rsc1"/>
        </resource_set>
      </rsc_colocation>
      <rsc_location id="loc-30" rsc="rsc2">
        <rule id="rule-31" score="100">
          <expression id="expr-32" attribute="preference" operation="ne" value="node1"/>
          <expression id="expr-33" attribute="preference" operation="lt" value="20" type="version"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
