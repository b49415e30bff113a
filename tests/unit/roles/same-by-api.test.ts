import { globSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { operationsOf, type Schema } from '#tests/support/network/openapi-document'
import { servedDocument } from '#tests/unit/http/served-document'

// What organizers do to events, guests and subscribers, programs can do too, with an access token.

/**
 * Each server action with the API operation that does the same, and after it the `action` in the body if there are several.
 * `none` is the reason why programs cannot do this.
 */
const sameByApi: Readonly<Record<string, string | { none: string }>> = {
  'events/new/actions.ts saveNewEvent': 'createEvent',
  'events/[id]/actions.ts publish': 'changeEventStatus publish',
  'events/[id]/actions.ts withdraw': 'changeEventStatus unpublish',
  'events/[id]/actions.ts restore': 'changeEventStatus restore',
  'events/[id]/actions.ts changeLeftOver': 'changeLeftOver drop',
  'events/[id]/cancel/actions.ts cancel': 'changeEventStatus cancel',
  'events/[id]/edit/actions.ts saveEvent': 'editEvent',
  'events/[id]/announce/actions.ts announce': 'sendAnnouncement send',
  'events/[id]/announce/actions.ts acceptTopics': 'sendAnnouncement save',
  'events/[id]/send-topics/actions.ts sendTopics': 'changeMessage send',
  'message-actions.ts write': 'changeMessage send',
  'message-actions.ts stop': 'changeMessage stop',
  'message-actions.ts deleteDraft': 'changeMessage delete',
  'message-actions.ts stopWaiting': 'changeMessage stop-waiting',
  'message-actions.ts takeOff': 'changeMessage take-off',
  'events/[id]/messages/actions.ts remind': 'changeReminders',
  'events/[id]/guests/actions.ts add': 'changeEventGuests add',
  'guest-actions.ts approve': 'changeEventGuests approve',
  'events/[id]/guests/actions.ts seat': 'changeEventGuests seat',
  'events/[id]/guests/actions.ts decline': 'changeEventGuests remove',
  'events/[id]/guests/actions.ts remove': 'changeEventGuests remove',
  'events/[id]/door/actions.ts approveAtCheckIn': 'changeEventGuests approve',
  'events/[id]/door/actions.ts tick': 'checkInGuest',
  'events/[id]/moderators/actions.ts assign': 'changeEventRoles assign',
  'events/[id]/moderators/actions.ts remove': 'changeEventRoles remove',
  'events/[id]/moderators/actions.ts uninvite': 'changeEventRoles uninvite',
  'events/[id]/notes/actions.ts begin': 'changeNotes begin',
  'events/[id]/notes/actions.ts closeBoard': 'changeNotes close-board',
  'events/[id]/notes/actions.ts emailReaders': 'changeNotes save',
  'events/[id]/notes/actions.ts publishOrShare': 'changeNotes publish',
  'events/[id]/notes/actions.ts unpublish': 'changeNotes unpublish',
  'events/[id]/notes/actions.ts removeUnpublishable': 'changeNotes remove-private-text',
  'events/[id]/notes/actions.ts sendNewLink': 'changeNotes send-new-link',
  'events/[id]/notes/actions.ts sendNow': 'changeNotes send-now',
  'events/[id]/notes/actions.ts stopSharing': 'changeNotes unpublish',
  'events/[id]/notes/actions.ts writeNotes': 'changeNotes save',
  'events/[id]/notes/actions.ts writeTopic': 'changeNotes save-topic',
  'events/[id]/notes/actions.ts addLink': 'createResource',
  'events/[id]/actions.ts remove': 'changeEventStatus delete',
  'series/[id]/actions.ts end': 'changeSeriesStatus end',
  'series/[id]/actions.ts takeBreak': 'changeSeriesStatus take-break',
  'series/[id]/actions.ts resume': 'changeSeriesStatus resume',
  'series/[id]/actions.ts renumber': 'changeSeriesStatus renumber',
  'series/[id]/actions.ts remove': 'changeSeriesStatus delete',
  'series/new/actions.ts saveNewSeries': 'createSeries',
  'series/[id]/actions.ts saveSeries': 'editSeries',
  'series/[id]/actions.ts publish': 'changeEventStatus publish',
  'series/[id]/actions.ts skip': 'changeSeriesDate skip',
  'series/[id]/actions.ts restore': 'changeSeriesDate restore',
}

const actions = globSync([
  'app/organize/{events,series,subscribers}/**/*.{ts,tsx}',
  'app/organize/{guest,message}-actions.ts',
]).flatMap((file) => {
  const text = readFileSync(file, 'utf8')
  if (!/^'use server'/m.test(text)) return []
  const names = [...text.matchAll(/^export (?:async function|const) (\w+)/gm)].map(([, name]) => name)
  return names.map((name) => `${file.replace('app/organize/', '')} ${name}`)
})

const operations = operationsOf(await servedDocument())

/** The values of `action` that a body can have. */
function actionsIn(schema: Schema): unknown[] {
  const options = schema.anyOf ?? schema.oneOf
  if (options) return options.flatMap(actionsIn)
  const { const: only, enum: several = [] } = schema.properties?.action ?? {}
  return only === undefined ? [...several] : [only]
}

/** Why a program cannot do this; null if it can. */
function lacking(operation: string): string | null {
  const [id, action] = operation.split(' ')
  const found = operations.find(({ operationId }) => operationId === id)
  if (!found) return `there is no operation ${id}`
  if (!found.security?.some((way) => 'accessToken' in way)) return `${id} takes no access token`
  const body = found.requestBody?.content['application/json']?.schema ?? {}
  return action === undefined || actionsIn(body).includes(action) ? null : `${id} has no action ${action}`
}

describe('the API does what organizers do to events, series and subscribers', () => {
  it('has an operation for every server action', () => {
    expect(actions.length).toBeGreaterThan(25)
    const missing = actions.filter((name) => !Object.hasOwn(sameByApi, name))
    expect(missing, 'add the operation of the API that does the same, and a line to this file').toEqual([])
    expect(Object.keys(sameByApi).filter((name) => !actions.includes(name))).toEqual([])
  })

  it.each(Object.entries(sameByApi))('%s', (_action, same) => {
    if (typeof same === 'string') expect(lacking(same)).toBeNull()
    else expect(same.none).toMatch(/\w+ \w+/)
  })
})
