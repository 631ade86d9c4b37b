/** Tests real applications in a lab: compares what runs on the hosts with the reported status. */
package io.rulemaker.harness.lab.application;
