import { fillInTagDefinitions } from '#domains/resources/tags/tags'
import { stageOrder } from '#domains/resources/tags/view'
import { createSite, createSiteTexts, readSite } from '#domains/site/store'
import { db, type Tx, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { events } from '#prisma/seed/events'
import { people } from '#prisma/seed/people'
import { cafe, site as sampleSite } from '#prisma/seed/site'
import { adoptionCurve } from '#prisma/seed/tags'
import { createEmptySite, renderTexts } from './empty-site.ts'
import { seedNotes, seedPastEvents } from './insert-past-events.ts'
import { seedLibrary } from './seed-library.ts'
import { seedPastMeetings } from './simulate-past-meetings.ts'
import * as store from './store.ts'

/** Loads the sample community, but never in production. Rows that exist stay unchanged, so it can run again. */
export async function seedSample(now: Date = new Date()): Promise<void> {
  if (env().mode === 'production') throw new Error('The sample community cannot be loaded in production.')
  // The timeout is long because loading takes about a second, but many times as long on a busy machine.
  await transaction((tx) => insertSampleRows(tx, now), db(), { timeout: 120_000 })
}

async function insertSampleRows(tx: Tx, now: Date): Promise<void> {
  const { about, format, credits, problems, call, conduct, privacy, imprint, ...row } = sampleSite
  await createSite(tx, { ...row, stage: 'sample' })
  await createSiteTexts(tx, renderTexts({ about, format, credits, problems, call, conduct, privacy, imprint }))
  await store.createPeople(tx, people)
  await seedLibrary(tx)
  await fillInTagDefinitions(
    tx,
    stageOrder.flatMap((stage) => adoptionCurve[stage].map((name) => ({ name, stage }))),
  )
  await tx.venue.createMany({ data: [cafe], skipDuplicates: true })
  await seedNotes(tx, await seedPastEvents(tx, events))
  await seedPastMeetings(tx, now)
}

/** Creates a community from a name: the default format, no people, no events. Throws if a community exists. */
export async function seedEmptySite(name: string): Promise<void> {
  await transaction(async (tx) => {
    if (!(await createEmptySite(tx, name))) {
      const there = await readSite(tx)
      throw new Error(
        `There is a community here already: ${there?.name}. Its name can be changed in the site settings.`,
      )
    }
  })
}
