import process from 'node:process'
import * as fc from 'fast-check'
import { chai } from 'vitest'

// Property tests run the same cases each time. PROPERTY_SEED=7 npm run check -- FILE runs others.
fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 1) })

// They check many thousand times. chai's proxies only report misspelled assertions, as the compiler does.
chai.config.useProxy = false
