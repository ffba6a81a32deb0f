package sim

func (w *World) addUserClients(*Options) {}
