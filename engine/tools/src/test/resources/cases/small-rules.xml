<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="10" num_updates="39" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="n1"/>
    </nodes>
    <resources>
      <primitive id="a" class="ocf" provider="p" type="T">
        <meta_attributes id="m">
          <nvpair id="v" name="n" value="1"/>
        </meta_attributes>
      </primitive>
      <primitive id="b" class="lsb" type="T"/>
    </resources>
    <constraints>
      <rsc_location id="l0" rsc="a">
        <rule id="r0" score="1">
          <date_expression id="x0" operation="gt" start="2020-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="l1" rsc="a">
        <rule id="r1" score="1">
          <date_expression id="x1" operation="lt" end="2020-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="l2" rsc="a">
        <rule id="r2" score="1">
          <date_expression id="x2" operation="in_range" start="2020-01-01">
            <duration id="x2d" years="1"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="l3" rsc="a">
        <rule id="r3" score="1">
          <date_expression id="x3" operation="date_spec">
            <date_spec id="x3d" years="2020"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="l4" rsc="a">
        <rule id="r4" score="1">
          <date_expression id="x4" operation="date_spec">
            <date_spec id="x4d" hours="1"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="l5" rsc="a">
        <rule id="r5" score="1">
          <date_expression id="x5" operation="date_spec">
            <date_spec id="x5d" years="2020" moon="1"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="l6" rsc="a">
        <rule id="r6" score="1">
          <expression id="x6" attribute="a" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="l7" rsc="a">
        <rule id="r7" score="1">
          <date_expression id="x7" operation="gt" start="2020-01-01"/>
          <date_expression id="x7b" operation="gt" start="2020-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="l8" rsc="a">
        <rule id="r8" score="1">
          <date_expression id="x8" operation="date_spec">
            <date_spec id="x8d" years="2020-2021" months="3-4"/>
          </date_expression>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status/>
</cib>
