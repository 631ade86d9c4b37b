/** Configuration changes in pcs syntax. */
package io.rulemaker.cib.pcs;
