import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { PastedAddresses } from '#components/board/dialogs/pasted-addresses.tsx'
import { DoneNotice } from '#components/desk/done-notice.tsx'
import { Refused } from '#components/desk/refused.tsx'
import { DeskNav } from '#components/layout/desk-nav.tsx'
import { Page, PageHeader, Section } from '#components/layout/page.tsx'
import { MemberSuggestions, NotesLinks } from '#components/resources/suggestion-lists.tsx'
import { Empty } from '#components/ui/empty.tsx'
import { currentActor } from '#lib/auth/current'
import { getPastedAddresses } from '#lib/board/queries-links'
import { setStatus } from '#lib/http/context'
import { paths } from '#lib/paths'
import { getSuggestions } from '#lib/resources/suggestions/queries'
import { statusOfKind } from '#lib/result'
import { approve, setAside } from './actions.ts'

export const metadata: Metadata = { title: 'Organize: suggestions', robots: { index: false } }

export default async function SuggestionsPage({
  searchParams,
}: PageProps<'/organize/library/suggestions'>): Promise<ReactNode> {
  const actor = await currentActor()
  if (actor.kind === 'visitor') redirect(paths.signIn(paths.organizeSuggestions()))
  const suggestions = await getSuggestions(actor)
  if (!suggestions.ok) {
    setStatus(statusOfKind[suggestions.failure.kind])
    return <Refused {...suggestions.failure} />
  }
  const { waiting, ofMembers, ofNotes } = suggestions.value
  const pasted = await getPastedAddresses(actor)
  const ofBoards = pasted.ok ? pasted.value : []
  return (
    <Page className="group/desk">
      <DeskNav active="suggestions" />
      <DoneNotice done={(await searchParams).done} />
      <PageHeader title="Suggestions" />
      <div>
        {waiting + ofNotes.length + ofBoards.length === 0 ? (
          <Empty>Nothing to review. Links that members suggest, or share in notes and on boards, show up here.</Empty>
        ) : null}
        {waiting > 0 ? (
          <Section title="From members" aside={waiting}>
            <MemberSuggestions suggestions={ofMembers} approve={approve} decline={setAside} />
          </Section>
        ) : null}
        {ofNotes.length > 0 ? (
          <Section title="Links from notes">
            <NotesLinks links={ofNotes} decline={setAside} />
          </Section>
        ) : null}
        {ofBoards.length > 0 ? (
          <Section title="Links from boards">
            <PastedAddresses addresses={ofBoards} decline={setAside} />
          </Section>
        ) : null}
      </div>
    </Page>
  )
}
