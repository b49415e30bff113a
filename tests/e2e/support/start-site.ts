import { resolve } from 'node:path'
import process from 'node:process'
import { copySample } from '#tests/support/sites/seeded-folder'
import { compileCacheEnv, siteArguments } from '#tests/support/sites/start-program'

// Playwright runs this as the site that the browser tests share. The sample is copied, as for the other sites of a run.

await copySample(resolve(process.env.QUORUM_DATA ?? ''))
process.execve?.(process.execPath, [process.execPath, ...siteArguments], { ...process.env, ...compileCacheEnv() })
