/** Detects a local disk that would get its node fenced or reset in the next election. */
package io.rulemaker.fencing.disk;
