/** Binds YAML files to records, and reports errors with their file and line. */
package io.rulemaker.common.yaml;
