import type { Tx } from '#lib/db/client'

export async function setPublicTopic(tx: Tx, id: string, publicTopic: string | null): Promise<void> {
  await tx.offer.update({ where: { id }, data: { publicTopic } })
}
