import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { mailKindLabel } from '#components/desk/mail-kinds.ts'
import { Refused } from '#components/desk/refused.tsx'
import { DeskNav } from '#components/layout/desk-nav.tsx'
import { Page, PageHeader, Section } from '#components/layout/page.tsx'
import { FollowMail } from '#components/mail/follow-mail.tsx'
import { MailFateNotice } from '#components/mail/mail-fate.tsx'
import { SenderRecords } from '#components/mail/sender-records.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { currentActor } from '#lib/auth/current'
import { env } from '#lib/env'
import { setStatus } from '#lib/http/context'
import { getMailFate, getSender } from '#lib/mail/queries'
import { paths } from '#lib/paths'
import { statusOfKind } from '#lib/result'

export const metadata: Metadata = { title: 'Organize: email', robots: { index: false } }

export default async function MailFatePage({ params }: PageProps<'/organize/mail/[id]'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await currentActor()
  if (actor.kind === 'visitor') redirect(paths.signIn(paths.organizeMailFate(id)))
  const [mail, sender] = await Promise.all([getMailFate(actor, id), getSender(actor)])
  if (!sender.ok) {
    setStatus(statusOfKind[sender.failure.kind])
    return <Refused {...sender.failure} />
  }
  if (!mail.ok) {
    setStatus(statusOfKind[mail.failure.kind])
    return <Refused {...mail.failure} />
  }
  const { kind, recipient, fate } = mail.value
  const open = fate === 'waiting' || fate === 'retrying'
  return (
    <Page width="desk">
      <DeskNav active="mail" />
      <PageHeader
        title={mailKindLabel(kind)}
        lead={
          <>
            To <span className="wrap-anywhere">{recipient}</span>
          </>
        }
      />
      <MailFateNotice mail={mail.value} mailbox={env().mode === 'local' ? paths.localMail() : null} />
      {open ? <FollowMail href={paths.organizeMailFate(id)} /> : null}
      {kind === 'test' ? (
        <Section title="If it didn’t arrive">
          <SenderRecords {...sender.value} />
        </Section>
      ) : null}
      <p className="mt-10">
        <TextLink href={paths.organizeMail()}>Back to all emails</TextLink>
      </p>
    </Page>
  )
}
