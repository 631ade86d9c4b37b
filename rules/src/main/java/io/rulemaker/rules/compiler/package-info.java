/**
 * Compiles custom policies with Drools, caches the result, and loads it. The classes of this
 * package work on the text of a policy and do not know its file name, so a cached result is valid
 * for every copy of a file.
 */
package io.rulemaker.rules.compiler;
