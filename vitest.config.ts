import { defineConfig, type Plugin } from 'vitest/config'
import { GivenOrderSequencer } from './tests/support/runner/file-order.ts'
import { requirePreparedClone } from './tests/support/runner/prepared-clone.ts'
import { domFiles, quickIntegrationFiles, slowUnitFiles } from './tests/support/runner/tiers.ts'
import { workersHere } from './tests/support/runner/workers.ts'

requirePreparedClone()

/** Files share a worker's modules and connections, which saves more than half of the CPU time. */
const shared = {
  isolate: false,
  maxWorkers: workersHere().vitest,
  // A busy machine can stall for longer than the default of one second.
  expect: { poll: { timeout: 20_000 } },
}

/**
 * Loads packages as the site does. Vite's condition "development" would choose a Markdown parser that checks itself at every
 * character.
 */
const asBuilt: Plugin = {
  name: 'packages-as-built',
  configResolved({ ssr, environments }) {
    for (const { resolve } of [ssr, ...Object.values(environments)]) if (resolve) resolve.conditions = ['node']
  },
}

/**
 * One worker for all files, with time to start whole sites, even on a busy machine. They run after other projects, because
 * Vitest refuses a group whose projects differ in their number of workers.
 */
const sites = { ...shared, maxWorkers: 1, sequence: { groupOrder: 1 }, testTimeout: 900_000, hookTimeout: 600_000 }

/** Gives each worker a database of its own. */
const withDatabase = {
  globalSetup: ['tests/support/database/database-server.ts'],
  setupFiles: [
    'tests/support/runner/strict-output.ts',
    'tests/support/runner/seeded-properties.ts',
    'tests/support/database/database.ts',
  ],
  env: { TZ: 'Australia/Lord_Howe', LOG_LEVEL: 'silent' },
  ...shared,
  // Room for tests with thousands of people on a busy machine with a slow disk.
  testTimeout: 120_000,
  hookTimeout: 60_000,
}

const unit = {
  setupFiles: ['tests/support/runner/strict-output.ts', 'tests/support/runner/seeded-properties.ts'],
  // An unusual zone with half an hour of daylight saving time, which reveals code that depends on the machine's zone.
  env: { TZ: 'Australia/Lord_Howe' },
  // Property tests with many histories take a while on a busy machine.
  testTimeout: 120_000,
  ...shared,
}

export default defineConfig({
  test: {
    sequence: { sequencer: GivenOrderSequencer },
    // Outside CI, Vitest would otherwise write a missing snapshot and pass.
    update: process.env.UPDATE_SNAPSHOT === 'all' ? 'all' : 'none',
    projects: [
      {
        plugins: [asBuilt],
        test: {
          name: 'unit',
          include: ['tests/unit/**/*.test.{ts,tsx}', 'tests/architecture.test.ts'],
          exclude: [slowUnitFiles, domFiles],
          ...unit,
        },
      },
      { plugins: [asBuilt], test: { name: 'slow-unit', include: [slowUnitFiles], ...unit } },
      // A project of their own, because a worker loads all modules again when the environment changes.
      { plugins: [asBuilt], test: { name: 'dom', include: [domFiles], environment: 'happy-dom', ...unit } },
      {
        plugins: [asBuilt],
        test: {
          name: 'integration',
          include: ['tests/integration/**/*.test.{ts,tsx}'],
          exclude: quickIntegrationFiles,
          ...withDatabase,
        },
      },
      {
        plugins: [asBuilt],
        test: { name: 'quick-integration', include: quickIntegrationFiles, ...withDatabase },
      },
      {
        // Imports of other communities' real files, for `npm run test:slow`.
        plugins: [asBuilt],
        test: { name: 'samples', include: ['tests/samples/**/*.test.ts'], ...withDatabase },
      },
      {
        // The production build over HTTP, without a browser. Files run one by one, because some compare the whole database.
        test: {
          name: 'site',
          include: ['tests/site/**/*.test.ts'],
          globalSetup: ['tests/site/support/start-shared-site.ts'],
          ...sites,
        },
      },
      {
        // The same, but each file starts the sites that it needs.
        test: { name: 'own-sites', include: ['tests/{own-sites,journey}/**/*.test.ts'], ...sites },
      },
      {
        // WebKit and Firefox, for `npm run test:browsers`.
        test: { name: 'browsers', include: ['tests/browsers/**/*.test.ts'], ...sites },
      },
      {
        // Whole Debian systems, for `npm run test:server`.
        test: { name: 'server', include: ['tests/server/**/*.test.ts'], ...sites },
      },
    ],
  },
})
