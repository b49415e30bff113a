import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { refusedPage } from '#app/organize/error-pages.tsx'
import { OrganizePage } from '#app/organize/organize-frame.tsx'
import { PageHeader } from '#components/layout/page.tsx'
import { ErasePersonForm } from '#components/organize/erase-person-form.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { getAccountAndSubscription, getPersonDetails } from '#domains/people/queries'
import type { Actor } from '#lib/auth/actor'
import { paths } from '#lib/paths'
import { ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { forget } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: erase data'), robots: { index: false } })

export default async function ErasePage({ params }: PageProps<'/organize/people/[id]/erase'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeErase(id))
  const person = await getPersonToErase(actor, id)
  if (!person.ok) return refusedPage(person.failure)
  const { name, email } = person.value
  return (
    <OrganizePage active="people" help="erase" width="organize">
      <PageHeader
        kicker={t('Erase their data')}
        title={name || t('No name yet')}
        lead={<span className="wrap-anywhere">{email}</span>}
      />
      <EraseFormOrFirstStep person={person.value} isSelf={actor.id === person.value.id} />
      <p className="mt-10">
        <ButtonLink href={paths.organizePerson(id)} variant="secondary" size="small">
          {t('Back to this person')}
        </ButtonLink>
      </p>
    </OrganizePage>
  )
}

type PersonToErase = { id: string; name: string | null; email: string; role?: 'member' | 'organizer' }

/** A subscriber without an account has no role. */
async function getPersonToErase(actor: Actor, id: string): Promise<Result<PersonToErase>> {
  const found = await getAccountAndSubscription(actor, id)
  if (!found.ok) return found

  const { accountId, subscriber } = found.value
  return accountId === null ? ok(subscriber) : getPersonDetails(actor, accountId)
}

function EraseFormOrFirstStep({ person, isSelf }: { person: PersonToErase; isSelf: boolean }): ReactNode {
  if (isSelf)
    return (
      <Notice tone="warning" title={t('That’s you.')}>
        <ButtonLink href={paths.forgetMe()} variant="secondary" size="small">
          {t('Delete your account in Settings')}
        </ButtonLink>
      </Notice>
    )

  if (person.role === 'organizer')
    return (
      <Notice tone="warning" title={t('They’re an organizer. Make them a member first.')}>
        <ButtonLink href={paths.organizeHandoverBeforeDeletion(person.id)} variant="secondary" size="small">
          {t('Make member')}
        </ButtonLink>
      </Notice>
    )

  return <ErasePersonForm personId={person.id} forget={forget} />
}
