package io.rulemaker.rules.act;

/** Concludes that the resource is moved by live migration. */
public record MayMigrate() {}
