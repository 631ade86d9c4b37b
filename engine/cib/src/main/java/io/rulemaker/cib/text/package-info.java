/** Reads clusters from CIB XML and from the output of Pacemaker's shells. */
package io.rulemaker.cib.text;
