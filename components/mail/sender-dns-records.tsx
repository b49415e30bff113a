import type { ReactNode } from 'react'
import { tRich } from '#components/ui/t-rich.ts'
import type { SenderRecord } from '#domains/mail/rules'

type Props = { from: string; host: string | null; records: readonly SenderRecord[] }

/** Lists the DNS records (SPF, DKIM, DMARC) that the sender's domain needs for emails to arrive. */
export function SenderDnsRecords({ from, host, records }: Props): ReactNode {
  const address = fact(from)
  // Not translated: a command.
  const command = fact(`dig +short TXT ${records.at(-1)?.name}`)
  return (
    <div className="grid gap-6">
      <p>
        {host
          ? tRich('We send from {address}, through {server}.', { address, server: fact(host) })
          : tRich('We send from {address}.', { address })}{' '}
        {tRich(
          'Three DNS records on that domain show other mail servers that our emails are real. To check one, run {command}.',
          { command },
        )}
      </p>
      <dl className="grid gap-6">
        {records.map(({ kind, name, example: reads, why }) => (
          <div key={kind} className="grid gap-1">
            <dt className="font-semibold">
              {kind}: {tRich('TXT record at {domain}', { domain: fact(name) })}
            </dt>
            <dd className="fact wrap-anywhere">{reads}</dd>
            <dd className="text-muted">{why}</dd>
          </div>
        ))}
      </dl>
    </div>
  )
}

const fact = (text: string) => <span className="fact wrap-anywhere">{text}</span>
