import type { ReactNode } from 'react'
import type { SenderRecord } from '#lib/mail/rules'

type Props = { from: string; host: string | null; records: readonly SenderRecord[] }

/** Lists the DNS records (SPF, DKIM, DMARC) that the sender's domain needs for emails to arrive. */
export function SenderDnsRecords({ from, host, records }: Props): ReactNode {
  return (
    <div className="grid gap-6">
      <p>
        We send from <span className="fact wrap-anywhere">{from}</span>
        {host ? ', through ' : null}
        {host ? <span className="fact wrap-anywhere">{host}</span> : null}. Three DNS records on that domain show other
        mail servers that our emails are real. To check one, run{' '}
        <span className="fact wrap-anywhere">dig +short TXT {records.at(-1)?.name}</span>.
      </p>
      <dl className="grid gap-6">
        {records.map(({ kind, name, example: reads, why }) => (
          <div key={kind} className="grid gap-1">
            <dt className="font-semibold">
              {kind}: TXT record at <span className="fact wrap-anywhere">{name}</span>
            </dt>
            <dd className="fact wrap-anywhere">{reads}</dd>
            <dd className="text-muted">{why}</dd>
          </div>
        ))}
      </dl>
    </div>
  )
}
