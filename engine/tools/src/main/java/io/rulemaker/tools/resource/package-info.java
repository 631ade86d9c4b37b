/** {@code crm_resource}: queries, changes and manually runs resources. */
package io.rulemaker.tools.resource;
