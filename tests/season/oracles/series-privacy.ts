import type { SeriesPrivacy } from '#domains/site/rules-inherited-privacy'
import { db } from '#lib/db/client'
import { Breach } from '#tests/season/breach'
import type { Evidence } from '#tests/season/check'
import { hasStarted, meetingOf } from '#tests/season/meetings'
import { labelOf, type StoredEvent, type World } from '#tests/season/world'

// The season never changes the site's default privacy, and only the series changes who can join.

const settings = ['chathamHouse', 'notesHidden', 'admission'] as const
type Setting = (typeof settings)[number]

/** The series after the step before, and what it last gave each date. */
type Record = { series?: SeriesPrivacy; given: Map<string, SeriesPrivacy> }
const records = new WeakMap<World, Record>()

function privacyOf({ chathamHouse, notesHidden, board }: StoredEvent): SeriesPrivacy {
  return { chathamHouse, notesHidden, admission: board?.admission ?? 'guests' }
}

/** A new date has the settings of its series. A change reaches the dates that may follow it, and no others. */
export async function* seriesPrivacy({ world, earlier }: Evidence): AsyncIterable<Breach> {
  const series = await db().series.findUniqueOrThrow({ where: { id: world.seriesId } })
  const { series: before = series, given }: Record = records.get(world) ?? { given: new Map() }
  records.set(world, { series, given })
  const edited = settings.filter((setting) => before[setting] !== series[setting])

  for (const event of world.events.filter(({ seriesId }) => seriesId === series.id)) {
    const was = earlier.find(({ id }) => id === event.id)
    const last = { ...(given.get(event.id) ?? series) }
    given.set(event.id, last)

    for (const setting of was ? edited : settings) {
      const follows = !was || (await mayFollow(was, setting, last, series))
      const expected = (follows ? series : privacyOf(was))[setting]
      if (privacyOf(event)[setting] !== expected)
        yield new Breach(
          'Series: a date has the privacy that it should',
          `${labelOf(event)} lacks ${setting} ${expected}`,
        )
      if (!follows) continue

      Object.assign(last, { [setting]: expected })
      if (setting !== 'admission') meetingOf(world, event)[setting] = series[setting]
    }
  }
}

async function mayFollow(event: StoredEvent, setting: Setting, given: SeriesPrivacy, series: SeriesPrivacy) {
  const tookPlace = hasStarted(event) && (event.status === 'published' || event.notes !== null)
  if (tookPlace || privacyOf(event)[setting] !== given[setting]) return false

  const loosens = series[setting] === false || series[setting] === 'guests'
  return !loosens || !(await hasTopics(event))
}

async function hasTopics({ id, board, rsvps }: StoredEvent): Promise<boolean> {
  if (board?.texts.length || rsvps.some(({ heldTopics }) => heldTopics.length > 0)) return true
  return (await db().rsvpRequest.count({ where: { eventId: id, topic: { not: null } } })) > 0
}
