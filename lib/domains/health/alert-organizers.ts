import { enqueueMails } from '#domains/mail/outbox'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { isolateBidi, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { listOrganizerEmails } from '#domains/people/manage/store'
import { getSite } from '#domains/site/queries'
import { db, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { findTranslatedProblems, longHealthTimeoutMs, readHealthMeasurements } from './queries.ts'
import { canEmailOrganizers } from './rules.ts'
import { markProblemReported, saveHealthProblems } from './store.ts'

/** How long a problem must last before the organizers get an email, in ms. */
const alertAfterMs = 5 * minuteMs
/** A problem is over once no server has seen it for this many ms. One server can't tell: it sees only its own disk. */
const recoveryMs = 15 * minuteMs

/** Emails the organizers once a week about each lasting problem. If email itself is down, the alert waits. */
export async function alertOrganizers(now: Date): Promise<void> {
  const { facts } = await readHealthMeasurements(longHealthTimeoutMs, now)
  if (facts.database !== 'up') return
  const problems = findTranslatedProblems(facts)
  const before = (ms: number) => new Date(now.getTime() - ms)
  await transaction(async (tx) => {
    await saveHealthProblems(tx, problems, now, before(recoveryMs))
    for (const { check } of canEmailOrganizers(facts) ? problems : []) {
      if (!(await markProblemReported(tx, check, now, before(alertAfterMs)))) continue
      const organizers = await listOrganizerEmails(tx)
      await enqueueMails(
        tx,
        organizers.map((to) => ({ kind: 'site-problem', to, payload: { check } })),
      )
    }
  })
}

/** The email that tells an organizer about a problem. It is dropped if the problem is over. */
export const alertMails: Pick<MailTemplates, 'site-problem'> = {
  'site-problem': async ({ check }) => {
    const problem = await db().siteProblem.findUnique({ where: { name: check } })
    if (!problem) return null
    const site = await getSite()
    return renderMail(
      withLabel(problem.title, isolateBidi(site.name)),
      site,
      [
        { text: `${problem.title}. ${problem.advice}` },
        { link: { label: t('Open Organize'), url: env().siteUrl + paths.organize() } },
        {
          small: t(
            'If someone else runs your server, forward this to them. We’ll remind you each week while it lasts.',
          ),
        },
      ],
      organizerFooter(),
    )
  },
}
