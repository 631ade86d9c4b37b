<?xml version="1.0" encoding="UTF-8"?>
<!-- One knowledge base per phase, built from the .drl files in the directory of that name. -->
<kmodule xmlns="http://www.drools.org/xsd/kmodule">
  <kbase name="observe" packages="io.rulemaker.policies.observe"/>
  <kbase name="place" packages="io.rulemaker.policies.place"/>
  <kbase name="relate" packages="io.rulemaker.policies.relate"/>
  <kbase name="act" packages="io.rulemaker.policies.act"/>
  <kbase name="order" packages="io.rulemaker.policies.order"/>
  <kbase name="fence" packages="io.rulemaker.policies.fence"/>
  <kbase name="control" packages="io.rulemaker.policies.control"/>
</kmodule>
