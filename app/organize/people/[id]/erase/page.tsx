import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { OrganizeNav } from '#components/layout/organize-nav.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { ErasePersonForm } from '#components/organize/erase-person-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { ManagedPerson } from '#domains/people/manage/view'
import { getPersonDetails } from '#domains/people/queries'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { forget } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: erase data'), robots: { index: false } })

export default async function ErasePage({ params }: PageProps<'/organize/people/[id]/erase'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeErase(id))
  const person = await getPersonDetails(actor, id)
  if (!person.ok) return refusedPage(person.failure)
  const { name, email } = person.value
  return (
    <Page width="organize">
      <OrganizeNav active="people" />
      <PageHeader
        kicker={t('Erase their data')}
        title={name || t('No name yet')}
        lead={<span className="wrap-anywhere">{email}</span>}
      />
      <EraseFormOrFirstStep person={person.value} isSelf={actor.id === id} />
      <p className="mt-10">
        <TextLink href={paths.organizePerson(id)}>{t('Back to this person')}</TextLink>
      </p>
    </Page>
  )
}

function EraseFormOrFirstStep({ person, isSelf }: { person: ManagedPerson; isSelf: boolean }): ReactNode {
  if (isSelf)
    return (
      <Notice tone="warning" title={t('That’s you.')}>
        <TextLink href={paths.forgetMe()}>{t('Delete your account in Settings')}</TextLink>
      </Notice>
    )

  if (person.role === 'organizer')
    return (
      <Notice tone="warning" title={t('They’re an organizer. Make them a member first.')}>
        <TextLink href={paths.organizeHandoverBeforeDeletion(person.id)}>{t('Make member')}</TextLink>
      </Notice>
    )

  return <ErasePersonForm personId={person.id} forget={forget} />
}
