<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="opts">
        <!-- Fewer heartbeats make the hours of waiting quick to replay. -->
        <nvpair id="slow-heartbeats" name="loss-detection" value="20s"/>
        <nvpair id="opts-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <primitive id="w1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="w1-meta">
          <nvpair id="w1-tier" name="tier" value="web"/>
        </meta_attributes>
        <operations>
          <op id="w1-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="w2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="w2-meta">
          <nvpair id="w2-tier" name="tier" value="web"/>
        </meta_attributes>
        <operations>
          <op id="w2-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="w3" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="w3-meta">
          <nvpair id="w3-tier" name="tier" value="web"/>
        </meta_attributes>
        <operations>
          <op id="w3-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="w4" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="w4-meta">
          <nvpair id="w4-tier" name="tier" value="web"/>
        </meta_attributes>
        <operations>
          <op id="w4-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="w5" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="w5-meta">
          <nvpair id="w5-tier" name="tier" value="web"/>
        </meta_attributes>
        <operations>
          <op id="w5-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="w6" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="w6-meta">
          <nvpair id="w6-tier" name="tier" value="web"/>
        </meta_attributes>
        <operations>
          <op id="w6-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="all-like-n1" rsc-pattern="w." node="n1" score="50"/>
    </constraints>
  </configuration>
  <status/>
</cib>
