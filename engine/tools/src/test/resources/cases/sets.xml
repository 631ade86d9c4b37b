<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="a-parameters">
          <nvpair id="a-fake" name="fake" value="1"/>
          <nvpair id="a-state" name="state" value="/run/a"/>
          <nvpair id="a-passwd" name="passwd" value="x"/>
          <nvpair id="a-envfile" name="envfile" value="/run/e"/>
        </instance_attributes>
      </primitive>
      <primitive id="b" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="c" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="d" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="e" class="ocf" provider="pacemaker" type="Dummy"/>
    </resources>
    <constraints>
      <rsc_colocation id="chain" score="INFINITY">
        <resource_set id="chain-set">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
          <resource_ref id="c"/>
        </resource_set>
      </rsc_colocation>
      <rsc_colocation id="across" score="10">
        <resource_set id="across-first" sequential="false">
          <resource_ref id="d"/>
          <resource_ref id="e"/>
        </resource_set>
        <resource_set id="across-second">
          <resource_ref id="a"/>
          <resource_ref id="c"/>
        </resource_set>
      </rsc_colocation>
      <rsc_colocation id="apart" score="-5">
        <resource_set id="apart-set">
          <resource_ref id="b"/>
          <resource_ref id="d"/>
          <resource_ref id="e"/>
        </resource_set>
      </rsc_colocation>
      <rsc_location id="both" node="n1" score="-7">
        <resource_set id="both-set">
          <resource_ref id="a"/>
          <resource_ref id="e"/>
        </resource_set>
      </rsc_location>
      <rsc_location id="nowhere" rsc="b">
        <rule id="nowhere-rule" score="-INFINITY">
          <expression id="nowhere-test" attribute="site" operation="not_defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="pattern" rsc-pattern="^[cd]$" node="n2" score="-3"/>
      <rsc_colocation id="tagged" rsc="pair" with-rsc="a" score="3"/>
    </constraints>
    <tags>
      <tag id="pair">
        <obj_ref id="d"/>
        <obj_ref id="e"/>
      </tag>
    </tags>
  </configuration>
  <status/>
</cib>
