import { afterAll, beforeAll, beforeEach, inject } from 'vitest'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { createDatabase, dropDatabase, enterDatabase } from '#tests/integration/support/other-database'
import { putBack, type Scene, saveScene } from '#tests/integration/support/reused'
import { installClock, setClock } from '#tests/season/clock'
import { planQueriesOnce } from '#tests/season/prepared-queries'
import { emptyTables } from '#tests/support/database/rows'

/**
 * Gives the tests of this file a database whose clock `setClock` moves. Each finds it empty, at the time `start`. They share
 * it, because new connections take longer than most tests.
 */
export function shareMovingClock(start: string): void {
  const undoSteps: (() => unknown)[] = []

  beforeAll(async () => {
    const { name, url } = await createDatabase(inject('database').template)
    undoSteps.push(() => dropDatabase(name))
    undoSteps.push(await installClock(url), await planQueriesOnce(url), await enterDatabase(url))
  })

  beforeEach(async () => {
    await db().$executeRawUnsafe(emptyTables)
    await setClock(Date.parse(start))
  })

  afterAll(async () => {
    for (const undo of undoSteps.toReversed()) await undo()
  })
}

/** Like `reused`, for the first step of a test with a moving clock. The clock goes to the time at which `make` ended. */
export function reusedWithItsTime<T>(make: () => Promise<T>): () => Promise<T> {
  const scenes = new Map<string, Scene<T>>()

  return async () => {
    const scene = scenes.get(env().databaseUrl)
    if (scene) return setClock(scene.madeAt).then(() => putBack(scene))

    const made = await make()
    scenes.set(env().databaseUrl, await saveScene(made))
    return made
  }
}
