/** Facts and conclusions of the RELATE phase, which interprets groups, clones and colocations. */
package io.rulemaker.rules.relate;
