/**
 * How many jobs of each lane a process runs at once. There is a worker for each place, so a mail server or a webhook that
 * hangs holds up only its own lane. Emails get as many places as there are SMTP connections.
 */
const places = { site: 4, mail: 3, webhooks: 4 }

export const workerCount = places.site + places.mail + places.webhooks

/** Bulk emails are in both lanes, and so leave one place for an email that someone is waiting for. */
const placesByLane: Record<string, number> = { ...places, bulk: places.mail - 1 }

/**
 * The lanes of a job, which graphile-worker stores as its flags. A job without any, such as a scheduled one, takes whichever
 * worker is free.
 * @param options.webhookId - gives the job that webhook's own lane too, which has one place
 */
export function lanesOf(task: string, { bulk = false, webhookId = '' } = {}): string[] {
  if (task === 'send-mail') return bulk ? ['mail', 'bulk'] : ['mail']
  return webhookId ? ['webhooks', `webhook:${webhookId}`] : ['site']
}

/** The lanes without a free place, given the lanes of each running job. */
export function fullLanes(running: readonly string[][]): string[] {
  return [...Map.groupBy(running.flat(), (lane) => lane)]
    .filter(([lane, jobs]) => jobs.length >= (placesByLane[lane] ?? 1))
    .map(([lane]) => lane)
}

/** Every job that has lanes is in one of these. */
export const mainLanes = Object.keys(places)
