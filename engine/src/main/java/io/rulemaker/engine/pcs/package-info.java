/** Configuration changes in pcs syntax. */
package io.rulemaker.engine.pcs;
